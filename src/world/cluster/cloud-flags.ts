import { parseDuration } from "../../core/base/duration.ts"
import { providerName } from "../../kubernetes/cloud/api.ts"
import { writeOutput, type ProcessConfig } from "../../machine/containers/programs/contract.ts"
import type { Program } from "../../core/sim/types.ts"

/** Returns the error in a flag's value, or undefined if it is valid. */
type Check = (value: string) => string | undefined

const anything: Check = () => undefined
const boolean: Check = (value) => (["", "true", "false"].includes(value) ? undefined : "must be true or false")
const duration: Check = (value) => (parseDuration(value) === undefined ? "must be a duration such as 10m" : undefined)
const provider: Check = (value) => (value === providerName ? undefined : `only ${providerName} is simulated`)

export const managerFlags = {
  "cloud-provider": provider,
  "kube-api-qps": anything,
  kubeconfig: anything,
  "leader-elect": boolean,
  "use-service-account-credentials": boolean,
}

export const autoscalerFlags = {
  "cloud-provider": provider,
  "leader-elect": boolean,
  "scale-down-delay-after-add": duration,
  "scale-down-unneeded-time": duration,
}

/** Makes a program exit on an invalid value, and log the arguments that have no effect. */
export const withFlags = (program: Program, flags: Readonly<Record<string, Check>>): Program => ({
  ...program,
  start(context, config) {
    const process = config as ProcessConfig
    for (const argument of process.argv.slice(1)) {
      const [, name = "", value = ""] = /^--([^=]+)=?(.*)$/.exec(argument) ?? []
      if (!Object.hasOwn(flags, name)) {
        writeOutput(context, process, `${argument}: not simulated, so it has no effect\n`)
        continue
      }
      const problem = flags[name]?.(value)
      if (problem === undefined) continue
      writeOutput(context, process, `invalid argument "${value}" for "--${name}" flag: ${problem}\n`)
      context.exit(2)
      return {}
    }
    return program.start(context, config)
  },
})
