// etcdutl 3.6, which works on files and never contacts a running member. https://etcd.io/docs/v3.6/op-guide/recovery/
import { hashValue } from "../../core/base/hash.ts"
import { flagTable } from "../../machine/config/flags.ts"
import { compact } from "../../kubernetes/etcd/compaction.ts"
import { etcdVersion, storageVersion } from "../../kubernetes/etcd/config.ts"
import { dbFrom, hasFormat, newDataDirectory, storeFromSnapshot } from "../../kubernetes/etcd/data-files.ts"
import type { Revision } from "../../kubernetes/etcd/key-value.ts"
import { clusterIdOf, foundingMembers, memberId, membershipOf } from "../../kubernetes/etcd/membership.ts"
import type { MvccState } from "../../kubernetes/etcd/mvcc.ts"
import { type FileProblem, print, readFile, readFolder } from "../../machine/terminal/effects.ts"
import type { CallProgram } from "../../machine/terminal/machine.ts"
import type { NetworkRun } from "../../machine/terminal/network/effects.ts"
import { badArguments, cannotOpen, CommandError, logLine, notSimulated, runTool, type Tool } from "./command.ts"
import { formatOf, humanBytes, type Invocation, render } from "./output.ts"

const defaultName = "default"
const defaultPeerUrl = "http://localhost:2380"

/** Reads a snapshot, or the database file of a data directory. */
function* readSnapshot(
  path: string,
): NetworkRun<{ readonly store: MvccState; readonly bytes: number; readonly isDatabase: boolean }> {
  const text = yield* readFile(path)
  if (typeof text !== "string") throw new CommandError(cannotOpen(path, text.problem))
  const isDatabase = hasFormat(text, "etcd/db")
  const store = isDatabase ? dbFrom(text)?.store : storeFromSnapshot(text)
  if (store) return { store, bytes: text.length, isDatabase }
  throw new CommandError(hasFormat(text, "etcd/snapshot") ? "snapshot file integrity check failed" : "invalid database")
}

function* status({ args, format }: Invocation): NetworkRun<void> {
  if (args.length !== 1) throw badArguments("snapshot status requires exactly one argument")
  const { store, bytes } = yield* readSnapshot(args[0] ?? "")
  const { revision, live } = store
  const hash = hashValue(live.values()) >>> 0
  yield* print(
    render(format, {
      columns: ["hash", "revision", "total keys", "total size", "version"],
      rows: [[hash.toString(16), revision, live.size, humanBytes(bytes), storageVersion]],
      json: { hash, revision, totalKey: live.size, totalSize: bytes, version: storageVersion },
    }),
  )
}

/** Whether the path, or one of the directories above it, is a regular file. */
function* leadsThroughFile(path: string): NetworkRun<boolean> {
  if (typeof (yield* readFile(path)) === "string") return true
  return path.lastIndexOf("/") > 0 && (yield* leadsThroughFile(path.slice(0, path.lastIndexOf("/"))))
}

/** Writes a new data directory with the snapshot's keys, a new cluster ID and the members that the flags list. */
function* restore({ args, flags }: Invocation): NetworkRun<void> {
  const [path = ""] = args
  if (args.length !== 1) throw badArguments("snapshot restore requires exactly one argument")
  const bump = flags.number("bump-revision") ?? 0
  if (bump > 0 !== (flags.bool("mark-compacted") ?? false))
    throw badArguments("--mark-compacted required if --revision-bump > 0")
  if (bump < 0 || bump > 2 ** 48) throw notSimulated("a negative --bump-revision, or one above 2^48,")
  const name = flags.text("name") ?? defaultName
  const peerUrl = flags.text("initial-advertise-peer-urls") ?? defaultPeerUrl
  const token = flags.text("initial-cluster-token") ?? "etcd-cluster"
  const initialCluster = flags.text("initial-cluster") ?? `${defaultName}=${defaultPeerUrl}`
  const members = foundingMembers(initialCluster, token, { name, peerUrl })
  if (typeof members === "string") throw new CommandError(members)
  const directory = (flags.text("data-dir") || `${name}.etcd`).replace(/(.)\/+$/, "$1")
  const existing = yield* readFolder(directory)
  if ("problem" in existing ? yield* leadsThroughFile(directory) : existing.length > 0)
    throw new CommandError(`data-dir "${directory}" not empty or could not be read`)
  const places = { path, "wal-dir": `${directory}/member/wal`, "data-dir": directory }
  yield* logLine("info", "restoring snapshot", places)
  const { store, isDatabase } = yield* readSnapshot(path)
  if (isDatabase)
    throw notSimulated("reading a database file from a data directory, instead of one from etcdctl snapshot save,")
  if (bump > 0) {
    store.revision = (store.revision + bump) as Revision
    compact(store, store.revision)
    yield* logLine("info", "bumping latest revision", { "bump-amount": bump, "new-latest-revision": store.revision })
  }
  const identity = { id: memberId(peerUrl, token), clusterId: clusterIdOf(members) }
  for (const member of members)
    yield* logLine("info", "added member", {
      "cluster-id": identity.clusterId,
      "added-peer-id": member.id,
      "added-peer-peer-urls": [member.peerUrl],
    })
  const files = newDataDirectory(directory, identity, { store, membership: membershipOf(members) })
  for (const [file, text] of Object.entries(files)) {
    const unwritten = (yield { type: "keep", path: file, text }) as FileProblem | null
    if (unwritten) throw new CommandError(cannotOpen(file, unwritten.problem))
  }
  yield* logLine("info", "restored snapshot", places)
}

const otherCommands = ["bbolt", "completion", "defrag", "hashkv", "migrate"]

const tool: Tool<Invocation> = {
  name: "etcdutl",
  globalFlags: flagTable({ string: "write-out" }),
  commands: {
    "snapshot status": { usage: "<file>", summary: "Checks a snapshot and shows its revision", run: status },
    "snapshot restore": {
      usage: "<file>",
      summary: "Creates a data directory from a snapshot",
      flags: flagTable({
        string: "data-dir name initial-cluster initial-cluster-token initial-advertise-peer-urls",
        int: "bump-revision",
        bool: "mark-compacted skip-hash-check",
      }),
      unsimulated: "wal-dir initial-memory-map-size",
      run: restore,
    },
    version: { summary: "Prints the version", run: () => print(`etcdutl version: ${etcdVersion}\nAPI version: 3.6\n`) },
  },
  unavailable: {
    ...Object.fromEntries(otherCommands.map((name) => [name, `etcdutl ${name} is not simulated`])),
    "snapshot save": "etcdutl has no snapshot save: use etcdctl snapshot save",
  },
  // oxlint-disable-next-line require-yield -- etcdutl reads no environment variables.
  *prepare(flags, args) {
    return { flags, args, format: formatOf(flags.text("write-out")) }
  },
}

export const etcdutl: CallProgram = { run: ({ argv }) => runTool(tool, argv) }
