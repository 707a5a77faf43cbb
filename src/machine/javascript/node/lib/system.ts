// The way out of the interpreter.
import type { Facts, Message } from "../protocol.ts"

/** A function of the program, which takes whatever it is given. */
export type Callback = (...args: unknown[]) => unknown

export const { evaluate, runJobs } = host
const { call: callHost, emit: emitToHost } = host
const { parse, stringify } = JSON

/** A system call, which returns at once. `problem` is the C library's message or the name of an error number. */
export const call = <Value>(request: object): { readonly problem?: string; readonly value: Value } =>
  parse(callHost(stringify(request)))

export const emit = (message: Message): void => emitToHost(stringify(message))

/** Filled in when the process starts. */
export const facts = {} as Facts

const isCallback = (value: unknown): value is Callback => typeof value === "function"

/** Removes and returns the last argument if it is a function. */
export const popCallback = (args: unknown[]): Callback | undefined =>
  isCallback(args.at(-1)) ? (args.pop() as Callback) : undefined

export const codedError = (code: string, message: string, Type: new (message: string) => Error = Error): Error =>
  Object.assign(new Type(message), { code })

export const notSimulated = (what: string): Error => codedError("ERR_NOT_SIMULATED", `${what} is not simulated`)

/** Adds functions that say that they are not simulated. */
export function addUnsimulated(target: object, prefix: string, names: string): void {
  for (const name of names.split(" ")) {
    const value = function (): never {
      throw notSimulated(`${prefix}${name}`)
    }
    Object.defineProperty(target, name, { value, writable: true, configurable: true })
  }
}
