// A synchronous binding to the exports of quickjs-wasi. The package's own wrapper can only be started asynchronously.
import { noteProgress } from "../../core/base/progress.ts"
import { loadQuickJs } from "./binary.ts"
import { metered, stepsExport } from "./meter.ts"

/** The engine is compiled without the DOM's or Node's types. */
declare const WebAssembly: {
  Module: new (bytes: Uint8Array) => object
  Instance: new (module: object, imports: object) => { readonly exports: unknown }
}
declare const TextEncoder: new () => {
  encode(text: string): Uint8Array
  encodeInto(text: string, bytes: Uint8Array): { written: number }
}
declare const TextDecoder: new () => { decode(bytes: Uint8Array): string }

/** The address of a JavaScript value in the interpreter's memory. */
export type Handle = number

type FunctionName =
  | "_initialize"
  | "wasm_malloc"
  | "wasm_free"
  | `qjs_${"init" | "eval" | "call" | "execute_pending_job" | "is_job_pending" | "is_exception" | "run_gc"}`
  | `qjs_get_${"exception" | "undefined" | "string" | "allocated_size"}`
  | `qjs_new_${"string" | "host_function"}`
  | `qjs_free_${"value" | "cstring"}`
  | `qjs_set_${"max_stack_size" | "module_loader" | "promise_rejection_handler"}`

type Exports = Readonly<Record<FunctionName, (...args: number[]) => number>> & {
  readonly memory: { readonly buffer: ArrayBuffer; grow(pages: number): number }
  readonly [stepsExport]: { value: number }
}

/** What the interpreter asks about ES modules and promises. An undefined result means that an error was thrown. */
export interface Hooks {
  resolve(importer: string, specifier: string): string | undefined
  load(name: string): string | undefined
  /** A promise was rejected without a handler, or got its first handler afterwards. */
  rejected(promise: Handle, reason: Handle, isHandled: boolean): void
}

const pageBytes = 65_536
const pagesPerMebibyte = 16
/** Room for a typical run, so that the memory need not grow. */
const initialHeapBytes = 1024 * 1024
const wasiNotSupported = 52
const evalModule = 1
const unlimitedSteps = 0x7fffffff

const encoder = new TextEncoder()
const decoder = new TextDecoder()

/** A seek replays thousands of short messages, and allocating a buffer for each is slow. */
const scratch = new Uint8Array(16_384)
const bytesPerCodeUnitMax = 3

/** The result is valid until the next call. */
function utf8Of(text: string): Uint8Array {
  if (text.length * bytesPerCodeUnitMax > scratch.length) return encoder.encode(text)
  return scratch.subarray(0, encoder.encodeInto(text, scratch).written)
}

/** By memory limit, which is compiled into a module. */
const modules = new Map<number, object>()

function compiled(memoryMebibytes: number): object {
  const module =
    modules.get(memoryMebibytes) ?? new WebAssembly.Module(metered(loadQuickJs(), memoryMebibytes * pagesPerMebibyte))
  modules.set(memoryMebibytes, module)
  return module
}

/** An interpreter. It reaches nothing but `clock`, `onCall` and `hooks`. Between calls, its memory is all its state. */
export class QuickJs {
  /** The time that `Date` returns, in microseconds since 1970. */
  clock: () => number = () => 0
  /** Handles a call of a host function. The interpreter takes over the result. */
  onCall: (name: string, args: readonly Handle[]) => Handle | undefined = () => undefined
  /** Used after `enableHooks`. */
  hooks: Hooks | undefined
  readonly #exports: Exports

  /** Either call `initialize` next, or fill the memory with that of another interpreter. */
  constructor(memoryMebibytes: number) {
    const zero = (): number => 0
    const unsupported = (): number => wasiNotSupported
    const imports = {
      env: {
        host_call: (name: number, length: number, _receiver: Handle, count: number, argv: number): Handle => {
          const view = this.#view
          const args = Array.from({ length: count }, (_, index) => view.getUint32(argv + 4 * index, true))
          const result = this.onCall(decoder.decode(this.memory.subarray(name, name + length)), args)
          return result ?? this.#exports.qjs_get_undefined()
        },
        host_get_timezone_offset: zero,
        host_interrupt: zero,
        host_promise_rejection: (promise: Handle, reason: Handle, isHandled: number): void => {
          this.hooks?.rejected(promise, reason, isHandled !== 0)
          this.free(promise, reason)
        },
        host_module_normalize: (importer: number, specifier: number): number => {
          const name = this.hooks?.resolve(this.#read(importer), this.#read(specifier))
          return name === undefined ? 0 : this.#write(name)[0]
        },
        host_module_load: (name: number, lengthResult: number): number => {
          const source = this.hooks?.load(this.#read(name))
          if (source === undefined) return 0
          const [address, length] = this.#write(source)
          this.#view.setUint32(lengthResult, length, true)
          return address
        },
      },
      wasi_snapshot_preview1: {
        clock_time_get: (_clock: number, _precision: bigint, result: number): number => {
          this.#view.setBigUint64(result, BigInt(this.clock()) * 1000n, true)
          return 0
        },
        random_get: (address: number, length: number): number => {
          this.memory.fill(0, address, address + length)
          return 0
        },
        fd_close: unsupported,
        fd_fdstat_get: unsupported,
        fd_seek: unsupported,
        fd_write: unsupported,
      },
    }
    this.#exports = new WebAssembly.Instance(compiled(memoryMebibytes), imports).exports as Exports
  }

  initialize(stackBytes: number): void {
    const exports = this.#exports
    this.steps = unlimitedSteps
    exports._initialize()
    exports.wasm_free(exports.wasm_malloc(initialHeapBytes))
    exports.qjs_init()
    exports.qjs_set_max_stack_size(stackBytes)
  }

  enableHooks(): void {
    this.#exports.qjs_set_module_loader(1)
    this.#exports.qjs_set_promise_rejection_handler(1)
  }

  get memory(): Uint8Array {
    return new Uint8Array(this.#exports.memory.buffer)
  }

  growTo(bytes: number): void {
    this.#exports.memory.grow((bytes - this.memory.length) / pageBytes)
  }

  /** The size of all live values. */
  get allocatedBytes(): number {
    return this.#exports.qjs_get_allocated_size()
  }

  /** Frees unreachable cycles. Other values are freed as soon as nothing refers to them. */
  collectGarbage(): void {
    this.#exports.qjs_run_gc()
  }

  /** The steps that remain. A call that uses them up throws, and leaves the interpreter unusable. */
  get steps(): number {
    return this.#exports[stepsExport].value
  }

  set steps(count: number) {
    this.#exports[stepsExport].value = count
  }

  /** Evaluates a script to its value, or a module to a promise of its exports. The result may be an exception. */
  evaluate(source: string, filename: string, type: "script" | "module"): Handle {
    const [code, length] = this.#write(source)
    const [name] = this.#write(filename)
    const result = this.#exports.qjs_eval(code, length, name, type === "module" ? evalModule : 0)
    this.#exports.wasm_free(code)
    this.#exports.wasm_free(name)
    noteProgress()
    return result
  }

  /** The error that was thrown, if a result is an exception. */
  thrown(result: Handle): Handle | undefined {
    return this.isException(result) ? this.#exports.qjs_get_exception() : undefined
  }

  isException(result: Handle): boolean {
    return this.#exports.qjs_is_exception(result) !== 0
  }

  /** A function that calls `onCall` with this name. */
  hostFunction(name: string): Handle {
    return this.#exports.qjs_new_host_function(...this.#write(name), 1)
  }

  string(text: string): Handle {
    const [address, length] = this.#write(text)
    const value = this.#exports.qjs_new_string(address, length)
    this.#exports.wasm_free(address)
    return value
  }

  /** A value as text, up to its first NUL character. */
  text(value: Handle): string {
    const address = this.#exports.qjs_get_string(value)
    const text = this.#read(address)
    this.#exports.qjs_free_cstring(address)
    return text
  }

  free(...values: readonly Handle[]): void {
    for (const value of values) this.#exports.qjs_free_value(value)
  }

  call(callee: Handle, ...args: readonly Handle[]): Handle {
    const exports = this.#exports
    const argv = exports.wasm_malloc(4 * args.length)
    for (const [index, arg] of args.entries()) this.#view.setUint32(argv + 4 * index, arg, true)
    const receiver = exports.qjs_get_undefined()
    const result = exports.qjs_call(callee, receiver, args.length, argv)
    this.free(receiver)
    exports.wasm_free(argv)
    noteProgress()
    return result
  }

  /** Whether a promise job is pending. */
  get hasJob(): boolean {
    return this.#exports.qjs_is_job_pending() !== 0
  }

  /** Runs the next promise job. Returns the error that it threw, if any. */
  runJob(): Handle | undefined {
    return this.#exports.qjs_execute_pending_job() < 0 ? this.#exports.qjs_get_exception() : undefined
  }

  get #view(): DataView {
    return new DataView(this.#exports.memory.buffer)
  }

  #write(text: string): [address: number, length: number] {
    const bytes = utf8Of(text)
    const address = this.#exports.wasm_malloc(bytes.length + 1)
    const { memory } = this
    memory.set(bytes, address)
    memory[address + bytes.length] = 0
    return [address, bytes.length]
  }

  #read(address: number): string {
    const { memory } = this
    return decoder.decode(memory.subarray(address, memory.indexOf(0, address)))
  }
}
