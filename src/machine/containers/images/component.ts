import type { JsonObject } from "../../../core/base/json.ts"
import type { ProcessConfig } from "../programs/contract.ts"
import { runs, type Image } from "./image.ts"

/**
 * Defines the image of a Kubernetes component, with one executable and no shell. `name` is also the name of the
 * simulated program that it runs, which is looked up when the cluster is built. `config` derives the program's
 * configuration from its flags and its Pod.
 */
export const component = (
  name: string,
  tags: RegExp,
  sizeBytes: number,
  config: (process: ProcessConfig) => JsonObject,
): Image => ({
  repository: `registry.k8s.io/${name}`,
  tags,
  sizeBytes,
  entrypoint: [],
  cmd: [],
  commands: false,
  own: (process) =>
    runs(process, name)
      ? { type: "run", program: name, processName: name, config: { ...process, ...config(process) } }
      : undefined,
})

/** Whether client-side rate limits apply. A negative --kube-api-qps disables them. */
export const isLimited = (process: ProcessConfig): boolean => !(Number(flagOf(process, "kube-api-qps") ?? 0) < 0)

/** The value of a flag ("--name=value"), or undefined. */
export const flagOf = ({ argv }: ProcessConfig, name: string): string | undefined =>
  argv.find((word) => word.startsWith(`--${name}=`))?.slice(name.length + 3)
