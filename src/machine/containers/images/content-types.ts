// An image as plain data, as it is built, pushed and pulled: a catalogue image with layers on top.
import type { Ownership } from "../../shell/permissions.ts"
import type { DeclaredImage } from "./declared.ts"

/** The settings that a Dockerfile gives to the containers of its image. */
export type ImageConfig = {
  readonly env: Readonly<Record<string, string>>
  readonly user: string
  readonly workingDir: string
  readonly entrypoint: readonly string[]
  readonly cmd: readonly string[]
  /** Such as "3000/tcp". They only document the image. */
  readonly exposedPorts: readonly string[]
  readonly volumes: readonly string[]
  readonly labels: Readonly<Record<string, string>>
}

/** What one build step changed in the file system. Paths are absolute. */
export type FileChanges = {
  readonly files: Readonly<Record<string, string>>
  /** The owners and modes of files, and of directories, which have no other entry. */
  readonly owners: Readonly<Record<string, Ownership>>
  /** Files of lower layers that are hidden. They still take up space there. */
  readonly removed: readonly string[]
}

export type Layer = FileChanges & {
  readonly digest: string
  readonly sizeBytes: number
}

/** One instruction of the Dockerfile. Those that only change the configuration have no layer. */
export type HistoryEntry = {
  readonly createdBy: string
  /** In microseconds since 1970. */
  readonly createdAt: number
  readonly layer?: Layer
}

export type ImageContent = {
  /** The full name of the catalogue image or declared image at the bottom, or "" for `scratch`. */
  readonly from: string
  readonly declared?: DeclaredImage
  /** Absent if the base image is unchanged. */
  readonly config?: ImageConfig
  /** Oldest first. */
  readonly history: readonly HistoryEntry[]
}
