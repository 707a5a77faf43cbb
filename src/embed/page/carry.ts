import type { DockState } from "./dock/dock.ts"

/** What `persist` carries from page to page. It is in `sessionStorage`, so it ends with the browser tab. */
export class Carried {
  readonly #key: string
  /** The stored cluster as this page last saw it. */
  #seen: string | null = null

  constructor(name: string) {
    this.#key = `orrery.embed/${name}`
  }

  get hasCluster(): boolean {
    return this.#read("cluster") !== null
  }

  /** Whether another page has changed the cluster, while this one waited in the browser's back/forward cache. */
  get isOutdated(): boolean {
    return this.#read("cluster") !== this.#seen
  }

  loadCluster(): unknown {
    return parse((this.#seen = this.#read("cluster")))
  }

  /** Returns whether it was stored. If not, the earlier state is removed, so that no page continues from it. */
  saveCluster(snapshot: unknown): boolean {
    const isStored = this.#write("cluster", snapshot)
    if (!isStored) this.forgetCluster()
    this.#seen = this.#read("cluster")
    return isStored
  }

  forgetCluster(): void {
    this.#write("cluster", undefined)
  }

  loadDock(): DockState {
    const { isOpen, right, bottom } = Object(parse(this.#read("dock"))) as Readonly<Record<string, unknown>>
    return {
      ...(typeof isOpen === "boolean" && { isOpen }),
      ...(typeof right === "number" && { right }),
      ...(typeof bottom === "number" && { bottom }),
    }
  }

  saveDock(state: DockState): void {
    this.#write("dock", state)
  }

  loadChoices(experiment: string): unknown {
    return parse(this.#read(`choices-${experiment}`))
  }

  saveChoices(experiment: string, choices: unknown): void {
    this.#write(`choices-${experiment}`, choices)
  }

  #read(part: string): string | null {
    try {
      return sessionStorage.getItem(`${this.#key}/${part}`)
    } catch {
      return null
    }
  }

  #write(part: string, value: unknown): boolean {
    try {
      if (value === undefined) sessionStorage.removeItem(`${this.#key}/${part}`)
      else sessionStorage.setItem(`${this.#key}/${part}`, JSON.stringify(value))
      return true
    } catch {
      return false
    }
  }
}

function parse(text: string | null): unknown {
  try {
    return JSON.parse(text ?? "")
  } catch {
    return undefined
  }
}
