// The membership of an etcd cluster. https://etcd.io/docs/v3.6/op-guide/runtime-configuration/
import { sha1 } from "@noble/hashes/legacy.js"
import { bytesToHex, hexToBytes, utf8ToBytes } from "@noble/hashes/utils.js"
import { unreachable } from "../../core/base/assert.ts"
import { deepFreeze } from "../../core/base/freeze.ts"

export interface Member {
  /** Hexadecimal. */
  readonly id: string
  /** Empty until a member that was added has started. */
  readonly name: string
  readonly peerUrl: string
  /** Empty until the member has started. */
  readonly clientUrl: string
  /** A learner receives the log, but does not count towards quorum. */
  readonly learner: boolean
}

/** Raft's configuration. It is part of the replicated state: snapshots hold it and log entries change it. */
export interface Membership {
  readonly members: readonly Member[]
  /** A removed ID can never return. */
  readonly removed: readonly string[]
}

/** A configuration change. It takes effect on each member when that member applies it. */
export type MemberChange =
  | { readonly type: "member/add"; readonly peerUrl: string; readonly learner: boolean; readonly id?: string }
  | { readonly type: "member/promote" | "member/remove"; readonly id: string }
  | { readonly type: "member/update"; readonly id: string; readonly peerUrl: string }

/** Publishes a started member's name and client URL. */
export interface MemberPublish extends Pick<Member, "id" | "name" | "clientUrl"> {
  readonly type: "member/publish"
}

export const isMemberChange = (proposal: { readonly type: string } | null): proposal is MemberChange =>
  proposal !== null && proposal.type.startsWith("member/") && proposal.type !== "member/publish"

export const membershipOf = (members: readonly Member[]): Membership => deepFreeze({ members, removed: [] })

export const memberOf = ({ members }: Membership, id: string): Member | undefined =>
  members.find((member) => member.id === id)

export const votersOf = ({ members }: Membership): readonly Member[] => members.filter(({ learner }) => !learner)

export const quorumOf = (voters: number): number => (voters >> 1) + 1

export function changed(membership: Membership, change: MemberChange | MemberPublish): Membership {
  const { members, removed } = membership
  const { id = "" } = change
  const edited = (fields: Partial<Member>): Membership =>
    deepFreeze({ members: members.map((member) => (member.id === id ? { ...member, ...fields } : member)), removed })
  switch (change.type) {
    case "member/add": {
      const added = { id, name: "", peerUrl: change.peerUrl, clientUrl: "", learner: change.learner }
      return deepFreeze({ members: [...members, added], removed })
    }
    case "member/remove":
      return deepFreeze({ members: members.filter((member) => member.id !== id), removed: [...removed, id] })
    case "member/promote":
      return edited({ learner: false })
    case "member/update":
      return edited({ peerUrl: change.peerUrl })
    case "member/publish":
      return edited({ name: change.name, clientUrl: change.clientUrl })
    default:
      return unreachable(change)
  }
}

const idDigits = 16
const idOf = (bytes: Uint8Array): string => bytesToHex(sha1(bytes)).slice(0, idDigits).replace(/^0+/, "")

/**
 * Derives a member ID as etcd does. The salt is the cluster token for a founding member, and the time for one added
 * later.
 */
export const memberId = (peerUrl: string, salt: string): string => idOf(utf8ToBytes(peerUrl + salt))

/** Derived from the founding members, and never changed afterwards. */
export function clusterIdOf(members: readonly Member[]): string {
  const ids = members.map(({ id }) => id.padStart(idDigits, "0")).toSorted()
  return idOf(hexToBytes(ids.join("")))
}

export interface ParsedUrl {
  readonly secure: boolean
  readonly host: string
  readonly port: number
}

/** etcd's URLs have a scheme, a host and a port, and no path. */
export function parseUrl(url: string): ParsedUrl | undefined {
  const [, scheme, host, port] = /^(https?):\/\/([^\s/:]+):(\d{1,5})$/.exec(url) ?? []
  if (host === undefined) return undefined
  return { secure: scheme === "https", host: host === "localhost" ? "127.0.0.1" : host, port: Number(port) }
}

/** The founding members that `--initial-cluster` lists, or etcd's error if the three flags do not agree. */
export function foundingMembers(
  initialCluster: string,
  token: string,
  own: Pick<Member, "name" | "peerUrl">,
): readonly Member[] | string {
  const members = initialCluster.split(",").map((pair): Member => {
    const [name = "", peerUrl = ""] = pair.split("=")
    return { id: memberId(peerUrl, token), name, peerUrl, clientUrl: "", learner: false }
  })
  const invalid = members.find(({ peerUrl }) => !parseUrl(peerUrl))
  if (invalid) return `URL address does not have the form "host:port": ${invalid.peerUrl}`
  const listed = members.find(({ name }) => name === own.name)
  if (!listed) return `couldn't find local name "${own.name}" in the initial cluster configuration`
  if (listed.peerUrl !== own.peerUrl)
    return `--initial-cluster has ${own.name}=${listed.peerUrl} but missing from --initial-advertise-peer-urls=${own.peerUrl}`
  if (new Set(members.map(({ id }) => id)).size < members.length)
    return `initial cluster ${initialCluster} has duplicate url`
  return deepFreeze(members)
}
