import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';

const BINARIES = { amd64: 'k3s', arm64: 'k3s-arm64', arm: 'k3s-armhf' };

/** The k3s stand-in as another release. With `dnsImage`, its DNS pod does not start until the node has that image. */
export function standInRelease(version: string, dnsImage?: string): string {
  const launcher = readFileSync(new URL('../test-fleet/k3s/k3s', import.meta.url), 'utf8');
  const image = dnsImage === undefined ? '' : ` STAND_IN_DNS_IMAGE=${dnsImage}`;
  return launcher.replace('\n', `\nexport STAND_IN_VERSION=${version}${image}\n`);
}

/** A release that reports its version and has a working kubectl, but exits as soon as it is started as a node. */
export function crashingRelease(version: string): string {
  const crash = `case \${1-} in server | agent) echo 'panic: ${version} cannot start' >&2; exit 2 ;; esac`;
  return standInRelease(version).replace('\n', () => `\n${crash}\n`);
}

/** A release that exits at its first start on a node, and works from then on. Its exit creates the file `record`. */
export function releaseThatExitsOnce(version: string, record: string): string {
  const exit = `case \${1-} in server | agent) [ -e ${record} ] || { echo exit >>${record}; exit 1; } ;; esac`;
  return standInRelease(version).replace('\n', () => `\n${exit}\n`);
}

/** Serves k3s releases on loopback. As on GitHub, each file's URL redirects to its content. */
export class Mirror {
  /** By `VERSION/FILE`. */
  readonly files = new Map<string, string | Buffer>();
  readonly requests: string[] = [];
  readonly #server = createServer((request, response) => {
    const [, part, path = ''] = /^\/(download|assets)\/(.*)$/.exec(decodeURIComponent(request.url ?? '')) ?? [];
    const content = this.files.get(path);
    if (part === 'download') this.requests.push(path);
    if (content === undefined) response.writeHead(404).end('Not Found');
    else if (part === 'assets') response.end(content);
    else response.writeHead(302, { location: `${this.url.replace(/download$/, 'assets')}/${path}` }).end();
  });

  static async start(): Promise<Mirror> {
    const mirror = new Mirror();
    await new Promise<void>((resolve) => mirror.#server.listen(0, '127.0.0.1', resolve));
    return mirror;
  }

  get url(): string {
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}/download`;
  }

  /** k3s lists the image archives before the binary, whose name is a prefix of theirs. */
  publish(version: string, binary: string | Buffer, images = `the images of ${version}`): void {
    const line = (content: string | Buffer, name: string) =>
      `${createHash('sha256').update(content).digest('hex')}  ${name}\n`;
    for (const [architecture, name] of Object.entries(BINARIES)) {
      const sums = line(images, `k3s-airgap-images-${architecture}.tar.zst`) + line(binary, name);
      this.files.set(`${version}/${name}`, binary).set(`${version}/sha256sum-${architecture}.txt`, sums);
    }
  }

  async close(): Promise<void> {
    this.#server.closeAllConnections();
    await new Promise((resolve) => this.#server.close(resolve));
  }
}
