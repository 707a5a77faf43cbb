// Notices when a command in a copy of the cluster changes something that would outlast it.
import type { Actor } from "../../../core/sim/host.ts"
import type { KernelApi, Observer } from "../../../core/sim/kernel-api.ts"
import { eventId, hostOf, slotOf, type Event, type EventId } from "../../../core/sim/types.ts"
import { isPacket, type Packet } from "../../../machine/net/sockets.ts"
import { isWritingRequest } from "../../../world/cluster/writing-requests.ts"
import { changesMachine, isLastingKey, isSharedService } from "./write-rules.ts"

type Watched = Pick<KernelApi, "cause" | "hosts">

/** Follows the effects of some inputs through every process and machine, and ignores all other activity. */
export class WriteWatch implements Observer {
  hasWritten = false
  readonly #kernel: Watched
  readonly #effects = new Set<EventId>()
  /** The streams that the command has opened. A watch event has another cause, yet the command continues from it. */
  readonly #streams = new Set<string>()

  constructor(kernel: Watched) {
    this.#kernel = kernel
  }

  follow(input: EventId): void {
    this.#effects.add(input)
  }

  sent({ from, seq, cause, body }: Event, _now: unknown, sender: Actor | undefined): void {
    const isOnOwnStream = isPacket(body) && this.#streams.has(streamOf(body))
    if (!this.#effects.has(cause) && !isOnOwnStream) return
    this.#effects.add(eventId(from, seq))
    if (isPacket(body)) this.#onPacket(body)
    else this.hasWritten ||= actsForCommand(sender) && changesMachine(body)
  }

  wrote(key: string, writer: Actor | undefined): void {
    this.hasWritten ||= this.#isEffect(writer) && isLastingKey(key)
  }

  changed(actor: Actor | undefined): void {
    this.hasWritten ||= this.#isEffect(actor)
  }

  #isEffect(actor: Actor | undefined): boolean {
    return this.#effects.has(this.#kernel.cause) && actsForCommand(actor)
  }

  #onPacket(packet: Packet): void {
    const { frame, source } = packet
    // Its sender may be a machine that only forwards it.
    const client = this.#kernel.hosts[hostOf(source) - 1]?.actors[slotOf(source)]
    if (frame.type !== "request" || !actsForCommand(client)) return
    this.#streams.add(streamOf(packet))
    this.hasWritten ||= isWritingRequest(frame.payload)
  }
}

const actsForCommand = (actor: Actor | undefined): boolean => actor !== undefined && !isSharedService(actor.program)

const streamOf = ({ connection, frame }: Packet): string => ("stream" in frame ? `${connection}/${frame.stream}` : "")
