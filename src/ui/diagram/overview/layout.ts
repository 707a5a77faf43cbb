import type { HostView } from "../../../protocol/protocol.ts"
import { agents } from "../process-status.ts"
import { rowsFor, type Grid } from "./grid.ts"
import type { Rect } from "../rect.ts"
import { sizes, sizesFor, type Shape, type Sizes } from "./sizes.ts"

/** Something that is drawn: the id is the key by which it is chosen. */
export interface Slot {
  readonly type: "rail" | "part" | "tray" | "zone" | "machine" | "outside" | "door"
  readonly id: string
  readonly rect: Rect
}

export interface Layout {
  /** Containers before what they hold. Ids are "control-plane", "control-plane/etcd", "pending", "zone:zone-a", "node-1", "laptop", "services/default/web". */
  readonly slots: readonly Slot[]
  /** Slots for Pods by their room: a machine, or `pendingRoom`. */
  readonly grids: ReadonlyMap<string, Grid>
  readonly bounds: Rect
}

/** What decides where things lie, beside the machines' names: it only grows while a world lives. */
export interface Holdings {
  /** Slots that the fullest node has needed so far. */
  readonly podsMost: number
  /** Services by their slot. */
  readonly doors: readonly (string | undefined)[]
  /** Workers by their slot, for each zone: that of a machine which is gone stays free for the next one. */
  readonly machines: ReadonlyMap<string, readonly (string | undefined)[]>
}

/** So many machines of the control plane stand side by side. */
const railsPerRow = 3
/** The first of two columns of parts, as a part of both. */
const firstColumn = 0.59

/** As wide as the button of the rail's menu with what keeps it apart. */
const railMenu = 26

/** The room of Pods that have no node. */
export const pendingRoom = "pending"

/** The machines of the control plane, including those of an external etcd. */
export const hasRail = ({ role }: HostView): boolean => role === "control-plane" || role === "etcd"

/** Where everything lies. Slots depend only on the names and their order, so that nothing moves while the cluster lives. */
export function layOut(hosts: readonly HostView[], shape: Shape, { podsMost, doors, machines }: Holdings): Layout {
  const plan = new Plan(sizesFor(shape, podsMost), shape, hosts, podsMost, machines)
  const planes = hosts.filter(hasRail)
  const { beside } = sizes[shape]
  if (beside && planes.length > 1) plan.railsBeside(planes, beside)
  else for (const plane of planes) plan.rail(plane)
  plan.outside(hosts)
  plan.zones()
  plan.doors(doors)
  return plan.done()
}

interface ZoneOf {
  readonly zone: string
  readonly machines: readonly (string | undefined)[]
}

/** Goes down the picture, from the rails to the doors. */
class Plan {
  readonly #size: Sizes
  readonly #zones: readonly ZoneOf[]
  readonly #columns: number
  readonly #card: { readonly width: number; readonly height: number }
  readonly #podRows: number
  readonly #zoneWidth: number
  readonly #zonesWidth: number
  readonly #width: number
  readonly #slots: Slot[] = []
  readonly #grids = new Map<string, Grid>()
  #y = 0

  constructor(size: Sizes, shape: Shape, hosts: readonly HostView[], podsMost: number, machines: Holdings["machines"]) {
    this.#size = size
    this.#zones = zonesOf(
      hosts.filter(({ role }) => role === "worker"),
      machines,
    )
    this.#columns = columnsOf(this.#zones, shape)
    this.#podRows = rowsFor(podsMost, size.pods.columns, size.pods.rows)
    this.#card = {
      width: size.cardWidth,
      height: size.cardHead + this.#podRows * size.pods.cell.height + size.cardFoot,
    }
    this.#zoneWidth = this.#columns * size.cardWidth + (this.#columns - 1) * size.gap + 2 * size.padding
    const across = Math.min(this.#zones.length, size.zonesPerRow)
    this.#zonesWidth = across * this.#zoneWidth + Math.max(0, across - 1) * 2 * size.gap
    const planes = Math.min(railsPerRow, hosts.filter(hasRail).length)
    const railsWidth = size.beside && planes > 1 ? planes * (size.beside.width + size.gap) + size.tray.width : 0
    this.#width = Math.max(size.railWidth, railsWidth, this.#zones.length > 0 ? this.#zonesWidth : 0)
  }

  /** A machine of the control plane: its parts on it, kubelet and runtime in the head, and beside the scheduler the Pods that wait for it. */
  rail({ name, processes }: HostView): void {
    const { partsPerRow, railHead, railFoot, part, gap, padding, tray, agent } = this.#size
    const { parts, ofNode } = standing(processes)
    const rows = Math.max(1, Math.ceil(parts.length / partsPerRow))
    const rect = {
      x: 0,
      y: this.#y,
      width: this.#width,
      height: railHead + rows * (part.height + gap) - gap + railFoot,
    }
    this.#put("rail", name, rect)
    const first = !this.#grids.has(pendingRoom)
    const inner = this.#width - tray.width - 3 * padding
    const columns = columnsIn(inner, partsPerRow, gap)
    parts.forEach((process, i) => {
      const { x = 0, width = 0 } = columns[i % partsPerRow] ?? {}
      this.#put("part", `${name}/${process.name}`, {
        x: padding + x,
        y: this.#y + railHead + Math.floor(i / partsPerRow) * (part.height + gap),
        width,
        height: part.height,
      })
    })
    // The rail's menu has the corner.
    const agentsEnd = this.#width - padding - (ofNode.length > 0 ? railMenu : 0)
    const agentX = agentsEnd - Math.max(1, ofNode.length) * (agent.width + gap) + gap
    ofNode.forEach((process, i) =>
      this.#put("part", `${name}/${process.name}`, {
        x: agentX + i * (agent.width + gap),
        y: this.#y + (railHead - agent.height) / 2,
        ...agent,
      }),
    )
    const cell = { width: 26, height: railHead }
    const pods = Math.max(1, Math.floor((agentX - padding - this.#size.railTitle) / cell.width))
    this.#grids.set(name, {
      x: agentX - padding - pods * cell.width,
      y: this.#y,
      columns: pods,
      rows: 1,
      cell,
      named: false,
    })
    if (first)
      this.#tray({
        x: this.#width - padding - tray.width,
        y: this.#y + railHead,
        width: tray.width,
        height: rect.height - railHead - padding,
      })
    this.#y += rect.height + gap
  }

  /** Several machines of the control plane side by side, so that all of them can be read: their parts two by two, kubelet and runtime below, and at the end the Pods that wait. */
  railsBeside(planes: readonly HostView[], { head, title }: NonNullable<Sizes["beside"]>): void {
    const { part, gap, padding, tray, agent } = this.#size
    const perRow = Math.min(railsPerRow, planes.length)
    const width = (this.#width - tray.width - perRow * gap) / perRow
    const rows = Math.ceil(Math.max(...planes.map(({ processes }) => standing(processes).parts.length)) / 2)
    const height = head + rows * (part.height + padding) + agent.height + padding
    const columns = columnsIn(width - 2 * padding, 2, padding)
    planes.forEach(({ name, processes }, i) => {
      const [x, y] = [(i % perRow) * (width + gap), this.#y + Math.floor(i / perRow) * (height + gap)]
      const { parts, ofNode } = standing(processes)
      const put = (process: HostView["processes"][number], place: number, top: number, tall: number): void => {
        const column = columns[place % 2] ?? { x: 0, width: 0 }
        this.#put("part", `${name}/${process.name}`, {
          x: x + padding + column.x,
          y: y + top,
          width: column.width,
          height: tall,
        })
      }
      this.#put("rail", name, { x, y, width, height })
      parts.forEach((process, place) =>
        put(process, place, head + Math.floor(place / 2) * (part.height + padding), part.height),
      )
      ofNode.forEach((process, place) => put(process, place, height - padding - agent.height, agent.height))
      const cell = { width: 26, height: head }
      const pods = Math.max(1, Math.floor((width - title - railMenu - padding) / cell.width))
      this.#grids.set(name, {
        x: x + width - railMenu - padding - pods * cell.width,
        y,
        columns: pods,
        rows: 1,
        cell,
        named: false,
      })
    })
    const all = Math.ceil(planes.length / perRow) * (height + gap) - gap
    this.#tray({ x: this.#width - tray.width, y: this.#y, width: tray.width, height: all })
    this.#y += all + gap
  }

  /** Between rail and zones lie the lanes, and at the sides what is outside of the cluster. */
  outside(hosts: readonly HostView[]): void {
    const { lanes, gap, outside } = this.#size
    this.#y += lanes - gap
    const y = this.#y - (lanes + outside.height) / 2
    const laptop = hosts.find(({ role }) => role === "laptop")
    const registry = hosts.find(({ role }) => role === "registry")
    const users = hosts.find(({ role }) => role === "users")
    const balancer = hosts.find(({ role }) => role === "load-balancer")
    if (laptop) this.#put("outside", laptop.name, { x: 0, y, ...outside })
    if (users) this.#put("outside", users.name, { x: outside.width + gap, y, ...outside })
    // Its name is the longest: it has what the others leave it.
    const balancerX = Math.max((this.#width - outside.width) / 2 - 12, 2 * (outside.width + gap))
    if (balancer)
      this.#put("outside", balancer.name, {
        ...outside,
        x: balancerX,
        y,
        width: Math.min(outside.width + 24, this.#width - outside.width - gap - balancerX),
      })
    // It stands beside the registry, where the others leave room for it.
    const cloud = hosts.find(({ role }) => role === "cloud")
    const cloudX = this.#width - 2 * outside.width - gap
    const takenUntil = balancer ? balancerX + outside.width + 24 + gap : 2 * (outside.width + gap)
    if (cloud && cloudX >= takenUntil) this.#put("outside", cloud.name, { x: cloudX, y, ...outside })
    if (registry) this.#put("outside", registry.name, { x: this.#width - outside.width, y, ...outside })
  }

  zones(): void {
    const { zoneHead, zonesPerRow, gap, padding, pods, cardHead } = this.#size
    const left = (this.#width - this.#zonesWidth) / 2
    let bottom = this.#y
    this.#zones.forEach(({ zone, machines }, place) => {
      if (place > 0 && place % zonesPerRow === 0) this.#y = bottom + gap
      const x = left + (place % zonesPerRow) * (this.#zoneWidth + 2 * gap)
      const rows = Math.ceil(machines.length / this.#columns)
      const height = zoneHead + rows * (this.#card.height + gap) - gap + padding
      this.#put("zone", `zone:${zone}`, { x, y: this.#y, width: this.#zoneWidth, height })
      machines.forEach((name, i) => {
        if (name === undefined) return
        const rect = {
          x: x + padding + (i % this.#columns) * (this.#card.width + gap),
          y: this.#y + zoneHead + Math.floor(i / this.#columns) * (this.#card.height + gap),
          ...this.#card,
        }
        this.#put("machine", name, rect)
        const { columns, cell, named } = pods
        this.#grids.set(name, {
          x: rect.x + (rect.width - columns * cell.width) / 2,
          y: rect.y + cardHead,
          columns,
          rows: this.#podRows,
          cell,
          named,
        })
      })
      bottom = Math.max(bottom, this.#y + height)
    })
    this.#y = bottom + gap
  }

  /** Services stand below the machines, each in its slot; there is always room for a first row. */
  doors(keys: readonly (string | undefined)[]): void {
    const { door, gap } = this.#size
    const perRow = Math.max(1, Math.floor((this.#width + gap) / (door.width + gap)))
    keys.forEach((key, i) => {
      if (key !== undefined)
        this.#put("door", key, {
          x: (i % perRow) * (door.width + gap),
          y: this.#y + Math.floor(i / perRow) * (door.height + gap),
          ...door,
        })
    })
    this.#y += Math.max(1, Math.ceil(keys.length / perRow)) * (door.height + gap) - gap
  }

  done(): Layout {
    return { slots: this.#slots, grids: this.#grids, bounds: { x: 0, y: 0, width: this.#width, height: this.#y } }
  }

  #tray(rect: Rect): void {
    const { cell, head } = this.#size.tray
    this.#put("tray", pendingRoom, rect)
    const [columns, rows] = [
      Math.max(1, Math.floor(rect.width / cell.width)),
      Math.max(1, Math.floor((rect.height - head) / cell.height)),
    ]
    this.#grids.set(pendingRoom, {
      x: rect.x + (rect.width - columns * cell.width) / 2,
      y: rect.y + head,
      columns,
      rows,
      cell,
      named: false,
    })
  }

  #put(type: Slot["type"], id: string, rect: Rect): void {
    this.#slots.push({ type, id, rect })
  }
}

/** Where the parts of a rail stand beside each other, in so much room. Of two columns the first has the longest name in it. */
function columnsIn(room: number, count: number, gap: number): readonly Pick<Rect, "x" | "width">[] {
  const free = room - (count - 1) * gap
  const first = count === 2 ? free * firstColumn : free / count
  return Array.from({ length: count }, (_, i) =>
    i === 0
      ? { x: 0, width: first }
      : { x: first + gap + (i - 1) * ((free - first) / (count - 1) + gap), width: (free - first) / (count - 1) },
  )
}

/** What stands on a rail: the parts of the control plane, and what every node has. */
const standing = (processes: HostView["processes"]) => ({
  parts: processes.filter(({ name, inContainer }) => !inContainer && !agents.includes(name)),
  ofNode: processes.filter(({ name }) => agents.includes(name)).toReversed(),
})

/** Machines that have no slot yet come after those that have. */
function zonesOf(hosts: readonly HostView[], slots: Holdings["machines"]): readonly ZoneOf[] {
  const zones = new Map<string, (string | undefined)[]>()
  const there = new Set(hosts.map(({ name }) => name))
  const seated = new Set([...slots.values()].flat())
  for (const { zone, name } of hosts) {
    const machines =
      zones.get(zone) ??
      (slots.get(zone) ?? []).map((each) => (each !== undefined && there.has(each) ? each : undefined))
    zones.set(zone, machines)
    if (!seated.has(name)) machines.push(name)
  }
  return [...zones].sort(([a], [b]) => (a < b ? -1 : 1)).map(([zone, machines]) => ({ zone, machines }))
}

/** A zone of many machines grows to about a square. */
function columnsOf(zones: readonly ZoneOf[], shape: Shape): number {
  const most = Math.max(1, ...zones.map(({ machines }) => machines.length))
  return shape === "narrow" || most <= 3 ? 1 : Math.ceil(Math.sqrt(most / 2))
}
