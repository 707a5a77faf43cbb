// Whether the student has joined the class in this browser.
import { useStore } from "zustand"
import { createStore } from "zustand/vanilla"
import { isObject } from "../../../core/base/json.ts"
import {
  classPaths,
  type Joined,
  type JoinRequest,
  type Refusal,
  type Refused,
} from "../../../worker/protocol/live-class.ts"
import { classAddress } from "../../platform/class-connection.ts"
import { classId } from "../../platform/class-site.ts"
import { randomId } from "../../platform/random-id.ts"
import { storage } from "../../platform/storage.ts"
import { setStudent } from "../course/student.ts"

export interface Membership {
  /** The personal code. */
  readonly code: string
  /** Tells this browser from the student's others. */
  readonly browser: string
  readonly isSharing: boolean
  readonly handRaisedAt?: number | undefined
}

/** Consent is given to one class, so another at the same address asks again. */
const key = `class/${classId}`

function load(): Membership | undefined {
  const stored = storage.getJson(key)
  if (!isObject(stored)) return undefined
  const { code, browser, isSharing, handRaisedAt } = stored
  if (typeof code !== "string" || typeof browser !== "string" || !/^\w+ \w+$/.test(`${code} ${browser}`))
    return undefined
  return { code, browser, isSharing: isSharing === true, ...(typeof handRaisedAt === "number" && { handRaisedAt }) }
}

export const membership = createStore<Membership | undefined>()(load)

storage.onOtherTab(key, () => membership.setState(load(), true))

export const useMembership = (): Membership | undefined => useStore(membership)

function store(next: Membership): void {
  storage.setItem(key, JSON.stringify(next))
  membership.setState(next, true)
}

function change(changes: Partial<Membership>): void {
  const current = membership.getState()
  if (current) store({ ...current, ...changes })
}

export const setSharing = (isSharing: boolean): void => change({ isSharing, handRaisedAt: undefined })

export const setHandRaised = (isRaised: boolean): void => change({ handRaisedAt: isRaised ? Date.now() : undefined })

const joinMillis = 15_000

/** Resolves to why the student could not join, or to undefined. */
export async function joinClass(request: JoinRequest): Promise<Refusal | "unreachable" | undefined> {
  const options = { method: "POST", body: JSON.stringify(request), signal: AbortSignal.timeout(joinMillis) }
  const answer = await fetch(new URL(classPaths.join, classAddress()), options)
    .then((response) => response.json() as Promise<Joined | Refused>)
    .catch(() => undefined)
  if (answer?.type !== "joined") return answer?.reason ?? "unreachable"
  setStudent(answer.name)
  store({ code: answer.code, browser: randomId(), isSharing: true })
  return undefined
}
