// etcdctl member list, add, promote, update and remove.
import { flagTable } from "../../machine/config/flags.ts"
import type { Member } from "../../kubernetes/etcd/membership.ts"
import type { MemberList } from "../../kubernetes/etcd/protocol.ts"
import { print } from "../../machine/terminal/effects.ts"
import type { NetworkRun } from "../../machine/terminal/network/effects.ts"
import { badArguments, type Command, notSimulated } from "./command.ts"
import { request } from "./connection.ts"
import { type Call, isSerializable } from "./keys.ts"
import { jsonHeader, jsonId, render } from "./output.ts"

const idWidth = 16
const padded = (id: string): string => id.padStart(idWidth)

export const byId = (members: readonly Member[]): readonly Member[] =>
  members.toSorted((a, b) => (padded(a.id) < padded(b.id) ? -1 : 1))

const memberJson = ({ id, name, peerUrl, clientUrl, learner }: Member): object => ({
  ID: jsonId(id),
  name: name || undefined,
  peerURLs: [peerUrl],
  clientURLs: clientUrl ? [clientUrl] : undefined,
  isLearner: learner || undefined,
})

const listJson = ({ header, members }: MemberList): object => ({
  header: jsonHeader(header),
  members: byId(members).map(memberJson),
})

function* list(call: Call): NetworkRun<void> {
  const answer = yield* request(call.connection, { type: "members", serializable: isSerializable(call) })
  const columns = ["ID", "Status", "Name", "Peer Addrs", "Client Addrs", "Is Learner"]
  const rows = byId(answer.members).map(({ id, name, peerUrl, clientUrl, learner }) => [
    id,
    name === "" ? "unstarted" : "started",
    name,
    peerUrl,
    clientUrl,
    learner,
  ])
  yield* print(render(call.format, { columns, rows, json: listJson(answer) }))
}

function peerUrlOf({ flags }: Call): string {
  const url = flags.text("peer-urls")
  if (!url) throw badArguments("member peer urls not provided")
  if (url.includes(",")) throw notSimulated("a member with several peer URLs")
  return url
}

function idOf({ args }: Call): string {
  const [id = ""] = args
  if (args.length !== 1) throw badArguments("member ID is not provided")
  if (!/^[0-9a-f]{1,16}$/i.test(id))
    throw badArguments(`bad member ID arg (strconv.ParseUint: parsing "${id}": invalid syntax), expecting ID in Hex`)
  return id.toLowerCase().replace(/^0+/, "")
}

function* add(call: Call): NetworkRun<void> {
  const [name] = call.args
  if (name === undefined) throw badArguments("member name not provided")
  if (call.args.length > 1) throw badArguments("too many arguments")
  const peerUrl = peerUrlOf(call)
  const learner = call.flags.bool("learner") ?? false
  const answer = yield* request(call.connection, { type: "member/add", peerUrl, learner })
  const added = answer.members.find((member) => member.peerUrl === peerUrl)
  const cluster = byId(answer.members).map((member) => `${member === added ? name : member.name}=${member.peerUrl}`)
  const simple = [
    `Member ${padded(added?.id ?? "")} added${learner ? " as learner" : ""} to cluster ${padded(answer.header.cluster)}`,
    "",
    `ETCD_NAME="${name}"`,
    `ETCD_INITIAL_CLUSTER="${cluster.join(",")}"`,
    `ETCD_INITIAL_ADVERTISE_PEER_URLS="${peerUrl}"`,
    'ETCD_INITIAL_CLUSTER_STATE="existing"\n',
  ].join("\n")
  yield* print(render(call.format, { simple, json: { ...listJson(answer), member: added && memberJson(added) } }))
}

function* report(call: Call, id: string, done: string, answer: MemberList): NetworkRun<void> {
  const simple = `Member ${padded(id)} ${done} cluster ${padded(answer.header.cluster)}\n`
  yield* print(render(call.format, { simple, json: listJson(answer) }))
}

export const memberCommands: Readonly<Record<string, Command<Call>>> = {
  "member list": { summary: "Lists the members", flags: flagTable({ string: "consistency" }), run: list },
  "member add": {
    usage: "<name>",
    summary: "Adds a member, which must then be started",
    flags: flagTable({ string: "peer-urls", bool: "learner" }),
    run: add,
  },
  "member promote": {
    usage: "<ID>",
    summary: "Makes a learner a voting member",
    *run(call) {
      const id = idOf(call)
      yield* report(call, id, "promoted in", yield* request(call.connection, { type: "member/promote", id }))
    },
  },
  "member update": {
    usage: "<ID>",
    summary: "Changes a member's peer URL",
    flags: flagTable({ string: "peer-urls" }),
    *run(call) {
      const change = { type: "member/update", id: idOf(call), peerUrl: peerUrlOf(call) } as const
      yield* report(call, change.id, "updated in", yield* request(call.connection, change))
    },
  },
  "member remove": {
    usage: "<ID>",
    summary: "Removes a member",
    *run(call) {
      const id = idOf(call)
      yield* report(call, id, "removed from", yield* request(call.connection, { type: "member/remove", id }))
    },
  },
}
