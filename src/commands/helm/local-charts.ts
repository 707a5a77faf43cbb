// Reads and writes charts on the laptop's disk.
import type { Run } from "../../machine/command-kit/effects.ts"
import { commandError } from "../../machine/command-kit/errors.ts"
import { joinPath } from "../../machine/command-kit/paths.ts"
import { writeFile } from "../../machine/command-kit/write-file.ts"
import { packArchive } from "./archive.ts"
import { loadChart, readChartFiles, type Chart } from "./chart.ts"

const archiveName = ({ name, version }: Chart): string => `${name}-${version}.tgz`

export function* saveArchive(folder: string, chart: Chart): Run<string> {
  const path = joinPath(folder, archiveName(chart))
  yield* writeFile(path, packArchive(chart.name, chart.files))
  return path
}

export function* localChart(path: string): Run<Chart> {
  const files = yield* readChartFiles(path)
  if (!files) throw commandError(`stat ${path}: no such file or directory`)
  return loadChart(files)
}
