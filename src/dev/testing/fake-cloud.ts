import type { Json } from "../../core/base/json.ts"
import { Table } from "../../core/base/table.ts"
import { hostOf, type ActorId, type Body, type Context, type Disk } from "../../core/sim/types.ts"
import type { CloudRequest, CloudResponse } from "../../kubernetes/cloud/api.ts"
import { cloudServices } from "../../kubernetes/cloud/services.ts"

const machine = (name: string, host: number, spec: object = { virtual: true }, removed = false) => ({
  spec: { name, facts: { zone: name.charAt(0), address: `10.0.0.${host}`, instanceType: "small" }, ...spec },
  removed,
})

/** The cloud's host without a simulation around it. It records the messages and timers of its programs. */
export class FakeCloud {
  /** Hosts 1 to 5. A name begins with its zone. a2 is stopped, and b2 has not been launched. */
  readonly machines = [
    machine("a1", 1),
    machine("a2", 2, { virtual: true, spare: true }),
    machine("b1", 3, { virtual: true, spare: true }),
    machine("b2", 4, { virtual: true, spare: true }, true),
    machine("cloud", 5, {}),
  ]
  readonly files = new Table<string, unknown>()
  readonly timers = new Map<string, number>()
  readonly #sent: object[] = []
  #stack = {}
  now = 0

  get context(): Context {
    const disk: Disk = {
      read: (key) => this.files.get(key),
      entries: (from, below) => this.files.entries(from, below),
      write: (key, value) => this.files.set(key, value),
      remove: (key) => void this.files.delete(key),
      sync: () => undefined,
    }
    const places = this.machines.map(({ spec }) => spec.facts)
    return {
      now: this.now,
      host: 5,
      disk,
      machines: this.machines,
      stack: this.#stack,
      scratch: new Map(),
      fabric: { poweredOff: [2], places, addresses: new Table() },
      send: (to: ActorId, _incarnation: number, _at: number, body: Body) =>
        this.#sent.push({ ...body, host: hostOf(to) }),
      backgroundTimer: (name: string, at: number) => this.timers.set(name, at),
      armed: (name: string) => this.timers.get(name),
      bind: () => true,
      draw: () => 0,
    } as unknown as Context
  }

  /** Calls the API. The path is COLLECTION[/NAME[/ACTION]]. */
  call(method: CloudRequest["method"], path: string, body: Json = null): CloudResponse | undefined {
    const [collection, name = "", action = ""] = path.split("/")
    return cloudServices
      .find((each) => each.collection === collection)
      ?.handle({ method, name, action, body }, this.context)
  }

  /** The messages since the last call, each with the host that it went to. */
  takeSent(): readonly object[] {
    return this.#sent.splice(0)
  }

  /** Loses the routes and rules in the kernel, and keeps the disk. */
  reboot(): void {
    this.#stack = {}
  }
}
