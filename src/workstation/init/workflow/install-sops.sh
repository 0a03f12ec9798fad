#!/bin/sh
version=3.13.1
if [ "$(sops --version --disable-version-check 2>&1)" = "sops $version" ]; then exit; fi
case "$RUNNER_OS-$RUNNER_ARCH" in
Linux-X64) build=linux.amd64 sum=620a9d7e3352ababeca6908cea24a6e8b14ce89a448ddbd3f94f1ef3398f470a ;;
Linux-ARM64) build=linux.arm64 sum=19576fb1734dbf8fb77eda0cf0f3a2218f99bf4d33b814318e5e10d6babb9820 ;;
macOS-X64) build=darwin.amd64 sum=dad79d1b1dea767ca38ffaa50e10330a3e807dd13c853ef9c880567acef4f1ef ;;
macOS-ARM64) build=darwin.arm64 sum=a2c0dd37eb031068af6ef213b78cfa67b7f1afd76c2e5cc404257f42bbc8367d ;;
*) echo "::error::No sops is pinned for this platform. Install sops $version on the runner." && exit 1 ;;
esac
bin=$(mktemp -d "$RUNNER_TEMP/sops.XXXXXX")
curl -fsSL --retry 3 -o "$bin/sops" "https://github.com/getsops/sops/releases/download/v$version/sops-v$version.$build"
found=$(sha256sum "$bin/sops" 2>/dev/null || shasum -a 256 "$bin/sops")
if [ "${found%% *}" != "$sum" ]; then
  echo "::error::The download has the wrong checksum. Rerun the job, or install sops $version on the runner."
  exit 1
fi
chmod +x "$bin/sops"
echo "$bin" >>"$GITHUB_PATH"
