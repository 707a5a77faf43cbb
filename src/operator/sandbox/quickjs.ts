// A synchronous binding to the exports of quickjs-wasi. The package's own wrapper can only be started asynchronously.
import { textOfBytes, utf8 } from "../../base/base64.ts"
import { loadQuickJs } from "./binary.ts"
import { metered, stepsExport } from "./meter.ts"

/** The engine is compiled without the DOM's or Node's types. */
declare const WebAssembly: {
  Module: new (bytes: Uint8Array) => object
  Instance: new (module: object, imports: object) => { readonly exports: unknown }
}

/** The address of a JavaScript value in the interpreter's memory. */
export type Handle = number

type FunctionName =
  | "_initialize"
  | "wasm_malloc"
  | "wasm_free"
  | `qjs_${"init" | "eval" | "call" | "execute_pending_job" | "is_job_pending" | "is_exception"}`
  | `qjs_get_${"exception" | "undefined" | "string"}`
  | `qjs_new_${"string" | "host_function"}`
  | "qjs_set_max_stack_size"

type Exports = Readonly<Record<FunctionName, (...args: number[]) => number>> & {
  readonly memory: { readonly buffer: ArrayBuffer }
  readonly [stepsExport]: { value: number }
}

export const memoryLimitMebibytes = 32
const pagesPerMebibyte = 16
/** With this stack, QuickJS reports most endless recursion as an error before the meter stops it. */
const stackBytes = 128 * 1024
/** Room for a typical run, so that the memory need not grow. */
const initialHeapBytes = 1024 * 1024
const wasiNotSupported = 52
const evalModule = 1

const cache: { module?: object } = {}

const compiled = (): object =>
  (cache.module ??= new WebAssembly.Module(metered(loadQuickJs(), memoryLimitMebibytes * pagesPerMebibyte)))

/** An interpreter. Its only imports are the clock that is set here and the function from `hostFunction`. */
export class QuickJs {
  /** The time that `Date` returns, in microseconds since 1970. */
  clockMicros = 0
  /** Receives the argument of each call of the host function. */
  onMessage: (text: string) => void = () => undefined
  readonly #exports: Exports

  constructor() {
    const zero = (): number => 0
    const unsupported = (): number => wasiNotSupported
    const imports = {
      env: {
        host_call: (_name: number, _length: number, _receiver: Handle, _count: number, argv: number): Handle => {
          this.onMessage(this.#text(this.#view.getUint32(argv, true)))
          return this.#exports.qjs_get_undefined()
        },
        host_get_timezone_offset: zero,
        host_interrupt: zero,
        host_promise_rejection: zero,
        host_module_normalize: zero,
        host_module_load: zero,
      },
      wasi_snapshot_preview1: {
        clock_time_get: (_clock: number, _precision: bigint, result: number): number => {
          this.#view.setBigUint64(result, BigInt(this.clockMicros) * 1000n, true)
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
    const exports = new WebAssembly.Instance(compiled(), imports).exports as Exports
    this.#exports = exports
    this.steps = 0x7fffffff
    exports._initialize()
    exports.wasm_free(exports.wasm_malloc(initialHeapBytes))
    exports.qjs_init()
    exports.qjs_set_max_stack_size(stackBytes)
  }

  get memory(): Uint8Array {
    return new Uint8Array(this.#exports.memory.buffer)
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
    return this.#exports.qjs_eval(code, length, this.#write(filename)[0], type === "module" ? evalModule : 0)
  }

  /** The error that was thrown, if a result is an exception. */
  thrown(result: Handle): Handle | undefined {
    return this.#exports.qjs_is_exception(result) ? this.#exports.qjs_get_exception() : undefined
  }

  /** A function of one string, which calls `onMessage`. */
  hostFunction(): Handle {
    return this.#exports.qjs_new_host_function(...this.#write("emit"), 1)
  }

  string(text: string): Handle {
    const [address, length] = this.#write(text)
    const value = this.#exports.qjs_new_string(address, length)
    this.#exports.wasm_free(address)
    return value
  }

  /** Calls a function, and then runs promise jobs until none is left. */
  call(callee: Handle, ...args: readonly Handle[]): Handle {
    const exports = this.#exports
    const argv = exports.wasm_malloc(4 * args.length)
    for (const [index, arg] of args.entries()) this.#view.setUint32(argv + 4 * index, arg, true)
    const result = exports.qjs_call(callee, exports.qjs_get_undefined(), args.length, argv)
    while (exports.qjs_is_job_pending()) exports.qjs_execute_pending_job()
    return result
  }

  get #view(): DataView {
    return new DataView(this.#exports.memory.buffer)
  }

  #write(text: string): [address: number, length: number] {
    const bytes = utf8(text)
    const address = this.#exports.wasm_malloc(bytes.length + 1)
    const { memory } = this
    for (let i = 0; i < bytes.length; i++) memory[address + i] = bytes.charCodeAt(i)
    memory[address + bytes.length] = 0
    return [address, bytes.length]
  }

  #text(value: Handle): string {
    const start = this.#exports.qjs_get_string(value)
    const { memory } = this
    let bytes = ""
    for (const byte of memory.subarray(start, memory.indexOf(0, start))) bytes += String.fromCharCode(byte)
    return textOfBytes(bytes)
  }
}
