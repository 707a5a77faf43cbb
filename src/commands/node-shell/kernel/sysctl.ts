import { assignmentIn, linesOf, sysctlFiles, type ConfigFile } from "../../../machine/containers/host-kernel/boot.ts"
import { setKernel } from "../../../machine/containers/host-kernel/running.ts"
import {
  hasEffect,
  isBridgeParameter,
  noSuchFile,
  parameterPath,
  parametersOf,
  withParameter,
  type HostKernel,
} from "../../../machine/containers/host-kernel/settings.ts"
import { done, failed } from "../../../machine/shell/commands/contract.ts"
import type { Options } from "../../../machine/shell/commands/options.ts"
import { kernelCommand } from "./command.ts"

const spec = {
  flags: "aAenpqw",
  long: { all: "a", ignore: "e", values: "n", load: "p", quiet: "q", write: "w", system: "" },
}

/** One run of sysctl: the kernel as it has changed it, and what it has printed. */
interface Run {
  readonly has: Options["has"]
  kernel: HostKernel
  output: string
  errors: string
  code: number
}

export const sysctl = kernelCommand("sysctl", spec, ({ has, rest }, kernel, { context, files }) => {
  const run: Run = { has, kernel, output: "", errors: "", code: 0 }
  if (has("system")) {
    const configured = sysctlFiles(context.disk)
    if (!has("q")) run.output += configured.map(({ path }) => `* Applying ${path} ...\n`).join("")
    for (const file of configured) load(run, file)
  } else if (has("p"))
    for (const path of rest.length > 0 ? rest : ["/etc/sysctl.conf"]) {
      const text = files.read(path)
      if (text === undefined) fail(run, `cannot open "${path}": ${noSuchFile}`)
      else load(run, { path, text })
    }
  else if (has("a") || has("A")) for (const name of [...parametersOf(kernel).keys()].toSorted()) show(run, name)
  else if (rest.length === 0) return failed("sysctl", "no variables specified")
  else
    for (const word of rest) {
      const assignment = assignmentIn(word)
      if (assignment) set(run, ...assignment)
      else if (has("w")) fail(run, `command line(0): invalid syntax, continuing...`)
      else query(run, word.replaceAll("/", "."))
    }
  if (run.kernel !== kernel) setKernel(context, run.kernel)
  return done(run.code, run.output, run.errors)
})

function load(run: Run, { path, text }: ConfigFile): void {
  for (const [line, number] of linesOf(text)) {
    const assignment = assignmentIn(line)
    if (!assignment) run.errors += `sysctl: ${path}(${number}): invalid syntax, continuing...\n`
    // A leading "-" marks a parameter that may be missing.
    else if (!line.startsWith("-") || parametersOf(run.kernel).has(assignment[0])) set(run, ...assignment)
  }
}

function set(run: Run, name: string, value: string): void {
  const next = withParameter(run.kernel, name, value)
  if (next === noSuchFile) return missing(run, name)
  if (typeof next === "string") return fail(run, `setting key "${name}": ${next}`)
  run.kernel = next
  if (!run.has("q")) show(run, name)
  if (!hasEffect(name)) run.errors += `Orrery: ${name} keeps this value, but its effect is not simulated\n`
}

/** A name such as "net.bridge" stands for all parameters below it. */
function query(run: Run, name: string): void {
  const names = [...parametersOf(run.kernel).keys()].filter((each) => `${each}.`.startsWith(`${name}.`))
  if (names.length === 0) missing(run, name)
  for (const each of names) show(run, each)
}

function show(run: Run, name: string): void {
  run.output += `${run.has("n") ? "" : `${name} = `}${parametersOf(run.kernel).get(name)}\n`
}

function missing(run: Run, name: string): void {
  if (run.has("e")) return
  fail(run, `cannot stat ${parameterPath(name)}: ${noSuchFile}`)
  if (!isBridgeParameter(name) && name !== "net.bridge")
    run.errors += "Orrery: parameters that sysctl -a does not list are not simulated\n"
}

function fail(run: Run, message: string): void {
  run.errors += `sysctl: ${message}\n`
  run.code = 1
}
