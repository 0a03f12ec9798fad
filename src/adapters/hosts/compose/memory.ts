// Remembers the slow parts of a Compose inspection.
//
// A run inspects a changing host some thirty times, and most of an inspection's Docker commands have the same answer
// each time. The state of the containers, their entrypoints, the role files and the datastore are always read.
//
// For example, the inspection prints a fingerprint of the project's containers and files. If it is the remembered one,
// the script ends there, and the lists of images, volumes and services are taken from the earlier output.

import type { Container } from './project.js';

/** Bounds how long a change by another tool, such as a pruned volume, can go unnoticed. */
const MEMORY_MILLISECONDS = 120_000;

const FINGERPRINT = /^fingerprint (.+)\n/m;
/** `docker` could not list the images or the volumes, or Compose could not read its files. */
const FAILURE = /^(?:incomplete$|project )/m;

interface Entry {
  readonly text: string;
  readonly expiresAt: number;
}

/** The answers of one Compose host that stay the same during a run. */
export class ProjectMemory {
  #lists: (Entry & { readonly fingerprint: string }) | null = null;
  /** The lines of a probe that come from a container's arguments, by container ID. */
  readonly #definitions = new Map<string, Entry>();

  /** Null if nothing is remembered. */
  get lists(): { readonly fingerprint: string; readonly text: string } | null {
    return isCurrent(this.#lists) ? this.#lists : null;
  }

  /** `output` is that of an inspection that has read the lists. */
  rememberLists(output: string): void {
    const [, fingerprint, text] = output.split(FINGERPRINT);
    const isComplete = fingerprint !== undefined && text !== undefined && !FAILURE.test(text);
    this.#lists = isComplete ? { fingerprint, ...entryOf(text) } : null;
  }

  definitionOf({ id }: Container): string | null {
    const entry = this.#definitions.get(id);
    return isCurrent(entry) ? entry.text : null;
  }

  rememberDefinition({ id, role }: Container, output: string): void {
    const lines = output.split('\n').filter((line) => line.startsWith(`${role} definition `));
    const isComplete = lines.includes(`${role} definition inspected`);
    if (isComplete) this.#definitions.set(id, entryOf(`${lines.join('\n')}\n`));
  }

  /** For a step that changes an image, or depends on a file that the fingerprint may not cover. */
  forget(): void {
    this.#lists = null;
    this.#definitions.clear();
  }
}

function entryOf(text: string): Entry {
  return { text, expiresAt: Date.now() + MEMORY_MILLISECONDS };
}

function isCurrent(entry: Entry | null | undefined): entry is Entry {
  return entry !== null && entry !== undefined && Date.now() < entry.expiresAt;
}
