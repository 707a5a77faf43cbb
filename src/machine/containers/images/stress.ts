import { runs, type Image, type Launch } from "./image.ts"
import type { ProcessConfig } from "../programs/contract.ts"

/** Runs one of the image's commands as the container's own process. */
const asCommand = (process: ProcessConfig, command: string): Launch | undefined =>
  runs(process, "stress")
    ? {
        type: "run",
        program: "shell",
        config: { ...process, commands: true, argv: [command, ...process.argv.slice(1)] },
      }
    : undefined

/** Alpine with `stress`, as used by the documentation's task on memory resources. */
export const polinuxStress: Image = {
  repository: "docker.io/polinux/stress",
  tags: /^(latest|1\.0\.4)$/,
  sizeBytes: 4_000_000,
  entrypoint: [],
  cmd: ["/bin/sh"],
  commands: true,
  extra: ["stress"],
  own: (process) => asCommand(process, "stress"),
}

export const progriumStress: Image = {
  ...polinuxStress,
  repository: "docker.io/progrium/stress",
  tags: /^latest$/,
  sizeBytes: 84_000_000,
  entrypoint: ["/usr/bin/stress", "--verbose"],
  cmd: [],
}

/** A different program of the same name, used by the documentation's task on CPU resources. */
export const vishStress: Image = {
  repository: "docker.io/vish/stress",
  tags: /^latest$/,
  sizeBytes: 1_600_000,
  entrypoint: ["/stress", "-logtostderr"],
  cmd: [],
  commands: false,
  extra: ["go-stress"],
  own: (process) => asCommand(process, "go-stress"),
}
