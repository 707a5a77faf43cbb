import { addUnsimulated, codedError } from "./system.ts"

type Name = string | symbol
type Listener = (...args: never[]) => unknown

interface Entry {
  readonly listener: Listener
  readonly once: boolean
}

const tables = new WeakMap<object, Map<Name, readonly Entry[]>>()

function tableOf(emitter: object): Map<Name, readonly Entry[]> {
  const table = tables.get(emitter) ?? new Map<Name, readonly Entry[]>()
  tables.set(emitter, table)
  return table
}

const listenersOf = (emitter: object, name: Name): readonly Entry[] => tables.get(emitter)?.get(name) ?? []

function add<T extends object>(emitter: T, name: Name, listener: Listener, { once = false, first = false }): T {
  if (typeof listener !== "function")
    throw codedError("ERR_INVALID_ARG_TYPE", 'The "listener" argument must be of type function', TypeError)
  const [entry, others] = [{ listener, once }, listenersOf(emitter, name)]
  tableOf(emitter).set(name, first ? [entry, ...others] : [...others, entry])
  return emitter
}

function remove<T extends object>(emitter: T, name: Name, entry: Entry | undefined): T {
  const others = listenersOf(emitter, name).filter((each) => each !== entry)
  if (others.length > 0) tableOf(emitter).set(name, others)
  else tableOf(emitter).delete(name)
  return emitter
}

class Emitter {
  on(name: Name, listener: Listener): this {
    return add(this, name, listener, {})
  }

  addListener(name: Name, listener: Listener): this {
    return this.on(name, listener)
  }

  once(name: Name, listener: Listener): this {
    return add(this, name, listener, { once: true })
  }

  prependListener(name: Name, listener: Listener): this {
    return add(this, name, listener, { first: true })
  }

  prependOnceListener(name: Name, listener: Listener): this {
    return add(this, name, listener, { first: true, once: true })
  }

  off(name: Name, listener: Listener): this {
    const entry = listenersOf(this, name).findLast((each) => each.listener === listener)
    return remove(this, name, entry)
  }

  removeListener(name: Name, listener: Listener): this {
    return this.off(name, listener)
  }

  removeAllListeners(name?: Name): this {
    if (name === undefined) tables.delete(this)
    else tableOf(this).delete(name)
    return this
  }

  emit(name: Name, ...args: unknown[]): boolean {
    const entries = listenersOf(this, name)
    if (name === "error" && entries.length === 0) {
      const [error] = args
      throw error instanceof Error ? error : codedError("ERR_UNHANDLED_ERROR", `Unhandled error. (${String(error)})`)
    }
    for (const entry of entries) {
      if (entry.once) remove(this, name, entry)
      Reflect.apply(entry.listener, this, args)
    }
    return entries.length > 0
  }

  listeners(name: Name): Listener[] {
    return listenersOf(this, name).map(({ listener }) => listener)
  }

  listenerCount(name: Name): number {
    return listenersOf(this, name).length
  }

  eventNames(): Name[] {
    return [...tableOf(this).keys()]
  }

  setMaxListeners(): this {
    return this
  }
}

const once = (emitter: Emitter, name: Name): Promise<unknown[]> =>
  new Promise((resolve, reject) => {
    emitter.once(name, (...args) => {
      emitter.off("error", reject)
      resolve(args)
    })
    if (name !== "error") emitter.once("error", reject)
  })

// A function rather than the class itself, because older code calls it on its own objects.
function EventEmitter(): void {}
EventEmitter.prototype = Object.assign(Emitter.prototype, { constructor: EventEmitter })
Object.assign(EventEmitter, { EventEmitter, once })
addUnsimulated(EventEmitter, "events.", "on")

export default EventEmitter as unknown as typeof Emitter
