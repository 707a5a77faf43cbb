import type { ProcessConfig } from "../programs/contract.ts"
import { serverConfig } from "../programs/server-config.ts"
import { component, flagOf } from "./component.ts"
import { runs, type Image } from "./image.ts"
import { ignoredVolume } from "./starters.ts"

const member = component("etcd", /^3\.([56]\.\d{1,2}-0|[0-4]\.\d{1,2}(-\d)?)$/, 23_600_000, (process) => ({
  others: othersOf(process),
}))

/** The other members' addresses by name, parsed from `--initial-cluster`: "a=https://10.0.0.10:2380,b=…". */
function othersOf(process: ProcessConfig): Readonly<Record<string, string>> {
  const members = (flagOf(process, "initial-cluster") ?? "")
    .split(",")
    .map((member) => /^([^=]+)=https?:\/\/(.+):\d+$/.exec(member))
  return Object.fromEntries(
    members.flatMap((found) =>
      found?.[1] && found[2] && found[1] !== flagOf(process, "name") ? [[found[1], found[2]]] : [],
    ),
  )
}

/**
 * Whether this container is a member of the cluster's etcd: it has `--initial-cluster` or `--peer-trusted-ca-file`. The
 * second flag identifies kubeadm's etcd Pod even after the first has been removed.
 */
const isMember = (process: ProcessConfig): boolean =>
  flagOf(process, "initial-cluster") !== undefined || flagOf(process, "peer-trusted-ca-file") !== undefined

/**
 * The etcd image. A member of the cluster's etcd uses the host's data directory. Its snapshot interval is set by the
 * simulation and not by a flag; simulated snapshots cost nothing. Any other etcd container only responds on its ports
 * and stores nothing.
 */
export const etcd: Image = {
  ...member,
  own: (process) =>
    runs(process, "etcd") && !isMember(process)
      ? {
          type: "run",
          program: "web-server",
          config: serverConfig(
            process,
            {
              termCode: 0,
              takenCode: 1,
              greeting: ignoredVolume(process),
              health: true,
              pages: {
                "/health": '{"health":"true","reason":""}',
                "/version": '{"etcdserver":"3.6.8","etcdcluster":"3.6.0"}',
              },
            },
            [2379, 2380],
          ),
        }
      : member.own(process),
}
