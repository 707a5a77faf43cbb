// A stored first run, which a figure shows until the engine has loaded.
import { fingerprint } from "../../core/base/hash.ts"
import type { Experiment, ExperimentRun } from "./contract.ts"

export interface ExperimentPreview {
  readonly experiment: Experiment
  readonly run: ExperimentRun
}

const version = 1

const checksumOf = ({ experiment, run }: ExperimentPreview): string => fingerprint(JSON.stringify([experiment, run]), 1)

export const writePreview = (preview: ExperimentPreview): string =>
  `${JSON.stringify({ version, checksum: checksumOf(preview), ...preview })}\n`

/** It is only a cache, so a file that was edited, damaged or written in another format is ignored. */
export function readPreview(text: string | undefined): ExperimentPreview | undefined {
  try {
    const file = JSON.parse(text ?? "") as ExperimentPreview & { readonly version: unknown; readonly checksum: unknown }
    return file.version === version && file.checksum === checksumOf(file) ? file : undefined
  } catch {
    return undefined
  }
}
