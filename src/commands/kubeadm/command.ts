import type { JsonObject } from "../../core/base/json.ts"
import { millis, type Micros } from "../../core/base/time.ts"
import { klogLine } from "../../machine/config/klog.ts"
import { CommandError, reasonText, commandError } from "../../machine/command-kit/errors.ts"
import type { Flag, Flags } from "../../machine/command-kit/flags.ts"
import { tabulate } from "../../machine/command-kit/tabwriter.ts"
import { printError, instantNow, print } from "../../machine/terminal/effects.ts"
import type { NetworkRun } from "../../machine/terminal/network/effects.ts"
import { prompt } from "../node-shell/node-program.ts"
import type { NodeFacts } from "../node-shell/operations.ts"
import type { Addons } from "./addon-manifests.ts"

/** A step of a kubeadm command. It fails by throwing a CommandError. */
export type Step<T = void> = NetworkRun<T>

export interface Call {
  readonly flags: Flags
  readonly args: readonly string[]
  readonly node: NodeFacts
  readonly addons: Addons
  readonly registration?: Registration
  /** The KubeletConfiguration in the `--config` file of `kubeadm init`. */
  readonly kubelet?: JsonObject
}

/** The part of a configuration file's `nodeRegistration` that no flag stands for. */
export interface Registration {
  /** If absent, a control plane node gets its usual taint. */
  readonly taints?: readonly JsonObject[]
  readonly kubeletArgs: readonly string[]
}

export interface Command {
  /** The words after `kubeadm`, such as "token create". */
  readonly name: string
  readonly summary: string
  /** The arguments, as the usage shows them. Without it, the command takes none. */
  readonly usage?: string
  readonly flags: readonly Flag[]
  /** Replaces a configuration file by the flags that it stands for, before anything reads them. */
  readonly expand?: (call: Call) => Step<Call>
  readonly run: (call: Call) => Step
}

export const say = (...lines: readonly string[]): Step => print(lines.map((line) => `${line}\n`).join(""))

/** A warning in klog's format. `source` is the place in kubeadm's source that it names. */
export function* warn(source: string, message: string): Step {
  yield* printError(`${klogLine("W", yield* instantNow(), processId, `${source}] ${message}`)}\n`)
}

const processId = 2048

export const table = (rows: readonly (readonly string[])[]): string =>
  tabulate(
    rows.map((cells) => cells.join("\t")),
    { minWidth: 10, padding: 3 },
  )

export const messageOf = (error: CommandError): string => error.failures.map(reasonText).join("\n")

/** Runs a step and returns its error, if it fails. */
export function* attempt<T>(step: Step<T>): Step<T | CommandError> {
  try {
    return yield* step
  } catch (error) {
    if (error instanceof CommandError) return error
    throw error
  }
}

/** Puts `context` before the message of a step that fails, as Go's errors.Wrap does. */
export function* wrap<T>(context: string, step: Step<T>): Step<T> {
  const result = yield* attempt(step)
  if (result instanceof CommandError) throw commandError(`${context}: ${messageOf(result)}`)
  return result
}

export const phase = <T>(name: string, step: Step<T>): Step<T> => wrap(`error execution phase ${name}`, step)

export function* now(): Step<Micros> {
  return (yield { type: "now" }) as Micros
}

/** Repeats a step until it succeeds. After the timeout, its last error is thrown. */
export function* retry<T>(timeout: Micros, step: () => Step<T>, interval = millis(500)): Step<T> {
  const deadline = (yield* now()) + timeout
  for (;;) {
    const result = yield* attempt(step())
    if (!(result instanceof CommandError)) return result
    if ((yield* now()) + interval > deadline) throw result
    yield { type: "sleep", micros: interval }
  }
}

export function* confirm(action: string): Step {
  const answer = yield* prompt(`[${action}] Are you sure you want to proceed? [y/N]: `)
  if (!/^y(es)?$/i.test(answer ?? ""))
    throw commandError("won't proceed; the user didn't answer (Y|y) in order to continue")
}

export function* randomText(alphabet: string, length: number): Step<string> {
  let text = ""
  while (text.length < length)
    text += alphabet.charAt((yield { type: "draw", purpose: "kubeadm", below: alphabet.length }) as number)
  return text
}
