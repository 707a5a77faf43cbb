// Keeps the class's server up to date with the student's work, while they share it.
import { createStore } from "zustand/vanilla"
import { linkParameters } from "../../../worker/protocol/class-links.ts"
import type { Refusal, Report, StudentMessage, ToStudent } from "../../../worker/protocol/live-class.ts"
import { savedClusters } from "../../cluster/saving/cluster-list.ts"
import { saveUnlessFailed } from "../../cluster/saving/save.ts"
import { classAddress, connectToClass, downloadWork, type ClassConnection } from "../../platform/class-connection.ts"
import { progressStore } from "../course/progress.ts"
import { runLog } from "../course/run-log.ts"
import { studentStore } from "../course/student.ts"
import { courseWork } from "./course-work.ts"
import { membership, noteCaughtUp, setHandRaised, stopSharing, type Membership } from "./membership.ts"
import { unsentWork, type Sent } from "./unsent-work.ts"

interface SharingState {
  readonly status: "connecting" | "sending" | "sent" | "offline" | "stopped"
  /** Why the connection or the latest work was refused. */
  readonly refusal: Refusal | undefined
  /** Whether the instructor's folder has lost work that this browser does not have. */
  readonly lacksWork: boolean
  /** The class's new address, which opens once the work has arrived there. */
  readonly movingTo: URL | undefined
}

export const sharingState = createStore<SharingState>()(() => ({
  status: "connecting",
  refusal: undefined,
  lacksWork: false,
  movingTo: undefined,
}))

export const moveTo = (movingTo: URL): void => sharingState.setState({ movingTo })

/** Undefined while another tab reports. */
const latestReport = createStore<Report | undefined>()(() => undefined)

export const setReport = (report: Report | undefined): void => latestReport.setState(report, true)

/** Changes within these times are sent together. */
const workMillis = 1_000
const reportMillis = 400
const retryMillis = 10_000

/** Adds the text of a hand-in file to this browser's work. */
export type RestoreWork = (text: string) => Promise<void>

/** One tab's connection to the class. */
export class Sharing {
  readonly #member: Pick<Membership, "code" | "browser">
  readonly #restore: RestoreWork
  readonly #movingTo: URL | undefined
  readonly #connection: ClassConnection<StudentMessage>
  readonly #unsubscribe: readonly (() => void)[]
  /** Replaced with each connection, so that work that was begun for an earlier one stops. */
  #session: Session | undefined
  #reportTimer: ReturnType<typeof setTimeout> | undefined

  constructor(member: Pick<Membership, "code" | "browser">, restore: RestoreWork, movingTo: URL | undefined) {
    this.#member = member
    this.#restore = restore
    this.#movingTo = movingTo
    sharingState.setState({ status: movingTo ? "offline" : "connecting", refusal: undefined, lacksWork: false })
    this.#connection = connectToClass<StudentMessage, ToStudent>({
      address: movingTo ?? classAddress(),
      credential: member.code,
      browser: member.browser,
      onMessage: (message) => this.#receive(message),
      onOffline: () => this.#endSession("offline"),
    })
    this.#unsubscribe = [
      ...[savedClusters, progressStore, runLog, studentStore].map((store) =>
        store.subscribe(() => this.#sendWorkAfter(workMillis)),
      ),
      latestReport.subscribe(() => (this.#reportTimer ??= setTimeout(() => this.#sendReport(), reportMillis))),
    ]
  }

  stop(): void {
    this.#connection.close()
    this.#unsubscribe.forEach((unsubscribe) => unsubscribe())
    clearTimeout(this.#reportTimer)
    this.#endSession("stopped")
  }

  #endSession(status: "offline" | "stopped"): void {
    clearTimeout(this.#session?.timer)
    this.#session = undefined
    sharingState.setState({ status })
  }

  #receive(message: ToStudent): void {
    const session = this.#session
    if (message.type === "welcome") {
      const { stamps, hasWork } = message
      this.#session = { sent: { stamps, progress: "" }, hasWork, isBusy: false, isOutdated: false }
      // A server that cannot write still welcomes the page, so only stored work ends that refusal.
      sharingState.setState(({ refusal }) => ({ refusal: refusal === "notStored" ? refusal : undefined }))
      this.#sendReport()
      this.#sendWorkAfter(0)
    } else if (message.type === "lowerHand") setHandRaised(false)
    else if (message.type === "stored") {
      sharingState.setState({ lacksWork: message.lacksWork === true })
      session?.answer?.(undefined)
    } else if (message.type === "refused") {
      if (message.reason === "otherBrowser") stopSharing()
      sharingState.setState({ refusal: message.reason })
      session?.answer?.(message.reason)
    }
  }

  #sendReport(): void {
    clearTimeout(this.#reportTimer)
    this.#reportTimer = undefined
    const report = latestReport.getState()
    if (report && this.#session) this.#connection.send({ type: "report", now: Date.now(), report })
  }

  #sendWorkAfter(millis: number): void {
    const session = this.#session
    if (!session) return
    session.isOutdated = true
    sharingState.setState({ status: "sending" })
    if (session.isBusy) return
    session.isBusy = true
    session.timer = setTimeout(() => void this.#catchUp(session), millis)
  }

  async #catchUp(session: Session): Promise<void> {
    session.isOutdated = false
    const isSent = await this.#sendWork(session).catch(() => false)
    if (session !== this.#session) return
    session.isBusy = false
    sharingState.setState({ status: isSent && !session.isOutdated ? "sent" : "sending" })
    // A cluster that is too large can be handed in only from this address.
    if (isSent && this.#movingTo && !sharingState.getState().refusal)
      return location.assign(new URL(`?${linkParameters.rejoin}#${this.#member.code}`, this.#movingTo))
    if (!isSent || session.isOutdated) this.#sendWorkAfter(isSent ? workMillis : retryMillis)
  }

  /** Resolves to whether the server has stored all that can be sent. */
  async #sendWork(session: Session): Promise<boolean> {
    // When the class moves, the page at its new address gets what this browser lacks.
    if (membership.getState()?.isBehind && !this.#movingTo) {
      if (session.hasWork) await this.#restore(await downloadWork(this.#member.code))
      noteCaughtUp()
    }
    if (this.#movingTo) await saveUnlessFailed()
    const work = await courseWork()
    while (session === this.#session) {
      const { next, hasOversized } = unsentWork(work, session.sent)
      if (!next) {
        sharingState.setState({ refusal: hasOversized ? "messageTooLarge" : undefined })
        return true
      }
      this.#connection.send({ type: "work", file: next.file, hasOversized, isLast: next.isLast })
      if (await new Promise<Refusal | undefined>((resolve) => (session.answer = resolve))) break
      session.sent = next.after
    }
    return false
  }
}

/** What holds for one connection. */
interface Session {
  sent: Sent
  readonly hasWork: boolean
  /** Whether work is being sent, or is about to be. */
  isBusy: boolean
  /** Whether the work has changed since it was read. */
  isOutdated: boolean
  timer?: ReturnType<typeof setTimeout>
  /** Receives the server's answer to the work that was sent last. */
  answer?: (refusal: Refusal | undefined) => void
}
