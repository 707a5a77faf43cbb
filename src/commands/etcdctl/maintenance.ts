// etcdctl endpoint, alarm, defrag and snapshot save.
import { flagTable } from "../../machine/config/flags.ts"
import { storageVersion } from "../../kubernetes/etcd/config.ts"
import type { EtcdRequest, EtcdResponses } from "../../kubernetes/etcd/protocol.ts"
import { printError, print, readFolder, type FileProblem } from "../../machine/terminal/effects.ts"
import type { NetworkRun } from "../../machine/terminal/network/effects.ts"
import { badArguments, type Command, CommandError, logLine, notSimulated } from "./command.ts"
import { attempt, type Failure, isFailure, logFailure, now, request } from "./connection.ts"
import type { Call } from "./keys.ts"
import { byId } from "./members.ts"
import { decimalId, humanBytes, jsonHeader, jsonId, render, tookText } from "./output.ts"

const clusterFlag = flagTable({ bool: "cluster" })
const interruptedCode = 5

function* endpointsOf({ connection, flags }: Call): NetworkRun<readonly string[]> {
  if (!flags.bool("cluster")) return connection.endpoints
  const answer = yield* attempt(connection, { type: "members" })
  if (!isFailure(answer)) return byId(answer.members).flatMap(({ clientUrl }) => clientUrl || [])
  yield* logFailure(connection, answer)
  throw new CommandError(`failed to fetch endpoints from etcd cluster member list: ${answer.error}`)
}

interface Result<R extends EtcdRequest> {
  readonly endpoint: string
  readonly answer: EtcdResponses[R["type"]] | Failure
  readonly took: string
}

function* askEndpoint<R extends EtcdRequest>(call: Call, endpoint: string, requested: R): NetworkRun<Result<R>> {
  const connection = { ...call.connection, endpoints: [endpoint] }
  const start = yield* now()
  const answer = yield* attempt(connection, requested)
  if (isFailure(answer)) yield* logFailure(connection, answer)
  return { endpoint, answer, took: tookText((yield* now()) - start) }
}

/** The responses of the endpoints that responded, and the exit code. */
function* askEach<R extends EtcdRequest>(call: Call, requested: R, what: string) {
  const endpoints = yield* endpointsOf(call)
  const answers: (readonly [endpoint: string, answer: EtcdResponses[R["type"]]])[] = []
  for (const endpoint of endpoints) {
    const { answer } = yield* askEndpoint(call, endpoint, requested)
    if (isFailure(answer)) yield* printError(`Failed to get the ${what} of endpoint ${endpoint} (${answer.error})\n`)
    else answers.push([endpoint, answer])
  }
  return { answers, code: answers.length < endpoints.length ? 1 : 0 }
}

const alarmText = (member: string): string => `memberID:${decimalId(member)} alarm:NOSPACE `

const errorsOf = ({ header, alarm }: EtcdResponses["status"]): readonly string[] => [
  ...(header.leader === "" ? ["etcdserver: no leader"] : []),
  ...(alarm === "" ? [] : [alarmText(alarm)]),
]

const statusColumns =
  "endpoint,ID,version,storage version,db size,in use,percentage not in use,quota,is leader,is learner,raft term,raft index,raft applied index,errors,downgrade target version,downgrade enabled"

function* status(call: Call): NetworkRun<number> {
  const { answers, code } = yield* askEach(call, { type: "status" }, "status")
  const rows = answers.map(([endpoint, answer]) => {
    const { header, dbSize, dbSizeInUse } = answer
    return [
      endpoint,
      header.member,
      answer.version,
      storageVersion,
      humanBytes(dbSize),
      humanBytes(dbSizeInUse),
      `${dbSize === 0 ? 0 : 100 - Math.floor((100 * dbSizeInUse) / dbSize)}%`,
      humanBytes(answer.quotaBytes),
      header.leader === header.member,
      answer.learner,
      header.term,
      answer.commit,
      header.index,
      errorsOf(answer).join(", "),
      "",
      false,
    ]
  })
  const json = answers.map(([Endpoint, answer]) => ({
    Endpoint,
    Status: {
      header: jsonHeader(answer.header),
      version: answer.version,
      dbSize: answer.dbSize,
      leader: answer.header.leader === "" ? undefined : jsonId(answer.header.leader),
      raftIndex: answer.commit,
      raftTerm: answer.header.term,
      raftAppliedIndex: answer.header.index,
      errors: errorsOf(answer).length > 0 ? errorsOf(answer) : undefined,
      dbSizeInUse: answer.dbSizeInUse,
      isLearner: answer.learner || undefined,
      storageVersion,
      dbSizeQuota: answer.quotaBytes,
    },
  }))
  yield* print(render(call.format, { columns: statusColumns.split(","), rows, json }))
  return code
}

function* health(call: Call): NetworkRun<void> {
  const results = []
  for (const endpoint of yield* endpointsOf(call)) {
    const { answer, took } = yield* askEndpoint(call, endpoint, { type: "range", key: "health" })
    const state = isFailure(answer) ? answer : (yield* askEndpoint(call, endpoint, { type: "status" })).answer
    const error = isFailure(state) ? state.error : state.alarm === "" ? undefined : "Active Alarm(s): NOSPACE "
    results.push({ endpoint, health: error === undefined, took, error })
  }
  const rows = results.map((each) => [each.endpoint, each.health, each.took, each.error ?? ""])
  if (call.format !== "simple")
    yield* print(render(call.format, { columns: ["endpoint", "health", "took", "error"], rows, json: results }))
  else
    for (const { endpoint, took, error } of results)
      if (error) yield* printError(`${endpoint} is unhealthy: failed to commit proposal: ${error}\n`)
      else yield* print(`${endpoint} is healthy: successfully committed proposal: took = ${took}\n`)
  if (results.some(({ error }) => error)) throw new CommandError("unhealthy cluster")
}

function* hashkv(call: Call): NetworkRun<number> {
  const { answers, code } = yield* askEach(call, { type: "hash" }, "hash")
  const rows = answers.map(([endpoint, { hash, header }]) => [endpoint, hash, header.revision])
  const json = answers.map(([Endpoint, { hash, header }]) => ({
    Endpoint,
    HashKV: { header: jsonHeader(header), hash, hash_revision: header.revision },
  }))
  yield* print(render(call.format, { columns: ["endpoint", "hash", "hash revision"], rows, json }))
  return code
}

function* alarms({ args, connection, format }: Call, command: "list" | "disarm"): NetworkRun<void> {
  if (args.length > 0) throw badArguments(`alarm ${command} command accepts no arguments`)
  // Alarms are replicated state, so reading them needs quorum.
  yield* request(connection, { type: "members" })
  const { alarm, header } = yield* request(connection, { type: "status" })
  if (alarm !== "" && command === "disarm") yield* request(connection, { type: "alarm", member: "" })
  const json = {
    header: jsonHeader(header),
    alarms: alarm === "" ? undefined : [{ memberID: jsonId(alarm), alarm: 1 }],
  }
  yield* print(render(format, { simple: alarm === "" ? "" : `${alarmText(alarm)}\n`, json }))
}

function* defrag(call: Call): NetworkRun<number> {
  let code = 0
  for (const endpoint of yield* endpointsOf(call)) {
    const { answer, took } = yield* askEndpoint(call, endpoint, { type: "defragment" })
    if (!isFailure(answer)) yield* print(`Finished defragmenting etcd member[${endpoint}]. took ${took}\n`)
    else {
      yield* printError(`Failed to defragment etcd member[${endpoint}]. took ${took}. (${answer.error})\n`)
      code = 1
    }
  }
  return code
}

function* save({ args, connection }: Call): NetworkRun<void> {
  const [path = ""] = args
  const { endpoints } = connection
  if (args.length !== 1) throw badArguments("snapshot save expects one argument <filename>")
  const failure = (message: string): CommandError => new CommandError(message, interruptedCode)
  if (endpoints.length !== 1)
    throw failure(`snapshot must be requested to one selected node, not multiple [${endpoints.join(" ")}]`)
  const folder = yield* readFolder(path.includes("/") ? path.slice(0, path.lastIndexOf("/") + 1) : ".")
  if ("problem" in folder) throw failure(`could not open ${path}.part (open ${path}.part: ${folder.problem})`)
  yield* logLine("info", "created temporary db file", { path: `${path}.part` })
  const { text } = yield* request(connection, { type: "snapshot" })
  yield* logLine("info", "fetched snapshot", { endpoint: endpoints[0] ?? "", size: humanBytes(text.length) })
  const unwritten = (yield { type: "keep", path, text }) as FileProblem | null
  if (unwritten?.problem === "file too large") throw notSimulated(`a snapshot of ${humanBytes(text.length)}`)
  if (unwritten) throw failure(`could not rename ${path}.part to ${path} (${unwritten.problem})`)
  yield* print(`Snapshot saved at ${path}\nServer version ${storageVersion}\n`)
}

export const maintenanceCommands: Readonly<Record<string, Command<Call>>> = {
  "endpoint status": { summary: "Shows each endpoint's size, role and Raft state", flags: clusterFlag, run: status },
  "endpoint health": { summary: "Checks that each endpoint has quorum and no alarm", flags: clusterFlag, run: health },
  "endpoint hashkv": {
    summary: "Shows a hash of each endpoint's keys",
    flags: clusterFlag,
    unsimulated: "rev",
    run: hashkv,
  },
  "alarm list": { summary: "Lists the active alarms", run: (call) => alarms(call, "list") },
  "alarm disarm": { summary: "Clears the alarms", run: (call) => alarms(call, "disarm") },
  defrag: { summary: "Frees the space that compaction left unused", flags: clusterFlag, run: defrag },
  "snapshot save": { usage: "<file>", summary: "Saves one member's keys to a file", run: save },
}
