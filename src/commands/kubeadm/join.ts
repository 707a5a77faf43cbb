import { kubeconfigPath } from "../../machine/config/kubeadm/kubeconfigs.ts"
import type { Flag } from "../../machine/command-kit/flags.ts"
import { storedText } from "./api.ts"
import { fetchClusterConfiguration, type ClusterConfiguration } from "./cluster-configuration.ts"
import { say, wrap, type Call, type Command, type Step } from "./command.ts"
import { configFlag } from "./config-file.ts"
import { discover, discoveryOf, type Discovery } from "./discovery.ts"
import { joinPhases, type Discovered, type Join } from "./join-phases.ts"
import { withJoinConfiguration } from "./node-configuration.ts"
import { checkNodeFlags, nodeFlags } from "./node-setup.ts"
import { namedPhases, phaseUsage, runPhases, skipPhasesFlag, unskipped } from "./phases.ts"
import { ignoreErrorsFlag } from "./preflight.ts"
import { validateCertificateKey } from "./uploaded-certificates.ts"

const joinFlags: readonly Flag[] = [
  ...nodeFlags,
  configFlag,
  ignoreErrorsFlag,
  { name: "certificate-key", type: "text" },
  { name: "control-plane", type: "bool" },
  { name: "discovery-file", type: "text" },
  { name: "discovery-token", type: "text" },
  { name: "discovery-token-ca-cert-hash", type: "list" },
  { name: "discovery-token-unsafe-skip-ca-verification", type: "bool" },
  { name: "tls-bootstrap-token", type: "text" },
  { name: "token", type: "text" },
]

function* fetchCluster({ node }: Call, discovery: Discovery): Step<Discovered> {
  const api = yield* discover(discovery)
  const context = "unable to fetch the kubeadm-config ConfigMap"
  const cluster = yield* wrap(context, fetchClusterConfiguration(api, "preflight", node.packages.kubeadm.release))
  const kubeletConfiguration = yield* wrap(
    `${context}: failed to get component configs`,
    storedText(api, "kubelet-config", "kubelet"),
  )
  return { api, cluster, kubeletConfiguration }
}

function prepare(call: Call, discovery: Discovery): Join {
  const { flags, node } = call
  checkNodeFlags(flags, node)
  if (flags.given("certificate-key"))
    validateCertificateKey(flags.text("certificate-key"), "controlPlane.certificateKey")
  let known: Discovered | undefined
  return {
    ...call,
    *discovered() {
      return (known ??= yield* fetchCluster(call, discovery))
    },
  }
}

const workerJoined = `
This node has joined the cluster:
* Certificate signing request was sent to apiserver and a response was received.
* The Kubelet was informed of the new secure connection details.

Run 'kubectl get nodes' on the control-plane to see this node join the cluster.
`

const controlPlaneJoined = (cluster: ClusterConfiguration): string => `
This node has joined the cluster and a new control plane instance was created:

* Certificate signing request was sent to apiserver and approval was received.
* The Kubelet was informed of the new secure connection details.
* Control plane label and taint were applied to the new node.
* The Kubernetes control plane instances scaled up.
${cluster.externalEtcd ? "" : "* A new etcd member was added to the local/stacked etcd cluster."}

To start administering your cluster from this node, you need to run the following as a regular user:

\tmkdir -p $HOME/.kube
\tsudo cp -i /etc/kubernetes/admin.conf $HOME/.kube/config
\tsudo chown $(id -u):$(id -g) $HOME/.kube/config

Run 'kubectl get nodes' to see this node join the cluster.
`

const join: Command = {
  name: "join",
  summary: "Run this on any machine you wish to join an existing cluster",
  usage: "[api-server-endpoint]",
  flags: [...joinFlags, skipPhasesFlag],
  expand: withJoinConfiguration,
  *run(call) {
    const joining = prepare(call, yield* discoveryOf(call))
    yield* runPhases(unskipped(joinPhases, call.flags), joining)
    yield* say(
      call.flags.bool("control-plane") ? controlPlaneJoined((yield* joining.discovered()).cluster) : workerJoined,
    )
  },
}

/** The phases that have no discovery flags upstream. They use the `admin.conf` of an earlier phase, if anything. */
const localPhases = /^(control-plane-prepare\/control-plane|check-etcd|etcd-join|kubelet-wait|control-plane-join|wait-)/

const joinPhase: Command = {
  name: "join phase",
  summary: 'Use this command to invoke single phase of the "join" workflow',
  usage: `${phaseUsage} [api-server-endpoint]`,
  flags: joinFlags,
  expand: withJoinConfiguration,
  *run(call) {
    const { phases, rest } = namedPhases(joinPhases, call.args)
    const discovery = phases.every(({ name }) => localPhases.test(name))
      ? { source: kubeconfigPath("admin"), bootstrapToken: undefined }
      : yield* discoveryOf({ ...call, args: rest })
    yield* runPhases(phases, prepare(call, discovery))
  },
}

export const joinCommands: readonly Command[] = [join, joinPhase]
