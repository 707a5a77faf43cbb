// `kubeadm join`. https://kubernetes.io/docs/reference/setup-tools/kubeadm/kubeadm-join/#join-workflow
import { formatToken, parseToken } from "../api/bootstrap-token.ts"
import { goQuote } from "../api/go-text.ts"
import { minutes, seconds } from "../base/time.ts"
import { certificatePath } from "../config/kubeadm/certificates.ts"
import { kubeconfigPath, kubeconfigText } from "../config/kubeadm/kubeconfigs.ts"
import { apiServerPort, kubernetesDirectory, pkiDirectory } from "../config/kubeadm/settings.ts"
import { CommandError, commandError } from "../command-kit/errors.ts"
import { manifestsFolder } from "../kubelet/static-pods/static-pods.ts"
import { onNode } from "../node-shell/operations.ts"
import { Api, apiFrom, isReady, storedText } from "./api.ts"
import {
  endpointFrom,
  fetchClusterConfiguration,
  settingsOf,
  type ClusterConfiguration,
} from "./cluster-configuration.ts"
import { attempt, messageOf, phase, retry, say, wrap, type Call, type Command, type Step } from "./command.ts"
import { credentialNames, ensureCredential, ensureKubeconfig, isLeaf } from "./credentials.ts"
import { discover, type Discovery } from "./discovery.ts"
import { exists, read, write } from "./disk.ts"
import { addEtcdMember, checkEtcd } from "./etcd-members.ts"
import { withJoinConfiguration } from "./join-configuration.ts"
import {
  checkNodeFlags,
  kubeletHelp,
  markControlPlane,
  nodeFlags,
  startKubelet,
  waitForControlPlane,
  waitForKubelet,
  writeControlPlaneManifest,
} from "./node-setup.ts"
import {
  components,
  controlPlaneChecks,
  fileChecks,
  ignoreErrorsFlag,
  localEtcdChecks,
  nodeChecks,
  pullImages,
  report,
} from "./preflight.ts"
import { downloadCertificates, sharedFiles, validateCertificateKey } from "./uploaded-certificates.ts"

const tlsBootstrapTimeout = minutes(5)
const bootstrapKubeconfig = kubeconfigPath("bootstrap-kubelet")

/** The cluster information that a node discovers using only the token. */
interface Joining extends Call {
  /** Authenticates with the token. */
  readonly api: Api
  readonly token: string
  readonly cluster: ClusterConfiguration
  readonly kubeletConfiguration: string
}

export const join: Command = {
  name: "join",
  summary: "Run this on any machine you wish to join an existing cluster",
  usage: "api-server-endpoint",
  flags: [
    ...nodeFlags,
    ignoreErrorsFlag,
    { name: "certificate-key", type: "text" },
    { name: "config", type: "text" },
    { name: "control-plane", type: "bool" },
    { name: "discovery-token-ca-cert-hash", type: "list" },
    { name: "discovery-token-unsafe-skip-ca-verification", type: "bool" },
    { name: "token", type: "text" },
  ],
  expand: withJoinConfiguration,
  *run(call) {
    checkNodeFlags(call.flags, call.node)
    const joining = yield* phase("preflight", preflight(call, discoveryOf(call)))
    if (call.flags.bool("control-plane")) return yield* joinControlPlane(joining)
    yield* phase("kubelet-start", bootstrapKubelet(joining))
    yield* phase("kubelet-wait-bootstrap", waitForBootstrap())
    yield* say(`
This node has joined the cluster:
* Certificate signing request was sent to apiserver and a response was received.
* The Kubelet was informed of the new secure connection details.

Run 'kubectl get nodes' on the control-plane to see this node join the cluster.
`)
  },
}

function discoveryOf({ flags, args: [endpoint] }: Call): Discovery {
  const field = "discovery.bootstrapToken"
  if (!flags.given("token")) throw commandError('discovery: Invalid value: "": bootstrapToken or file must be set')
  const token = parseToken(flags.text("token"))
  if (!token)
    throw commandError(`${field}.token: Invalid value: ${goQuote(flags.text("token"))}: the bootstrap token is invalid`)
  if (endpoint === undefined)
    throw commandError(`${field}.apiServerEndpoint: Required value: APIServerEndpoint is not set`)
  if (!endpoint.includes(":"))
    throw commandError(
      `${field}.apiServerEndpoint: Invalid value: ${goQuote(endpoint)}: address ${endpoint}: missing port in address`,
    )
  const pins = flags.list("discovery-token-ca-cert-hash")
  if (pins.length === 0 && !flags.bool("discovery-token-unsafe-skip-ca-verification"))
    throw commandError(
      `${field}.caCertHashes: Invalid value: "": using token-based discovery without caCertHashes can be unsafe. Set unsafeSkipCAVerification as true in your kubeadm config file or pass --discovery-token-unsafe-skip-ca-verification flag to continue`,
    )
  if (flags.given("certificate-key"))
    validateCertificateKey(flags.text("certificate-key"), "controlPlane.certificateKey")
  return { endpoint: `${endpointFrom(endpoint)}:${apiServerPort}`, token, pins }
}

function* preflight(call: Call, discovery: Discovery): Step<Joining> {
  const { flags, node } = call
  const isControlPlane = flags.bool("control-plane")
  yield* say("[preflight] Running pre-flight checks")
  const findings = [
    ...(yield* fileChecks([kubeconfigPath("kubelet"), bootstrapKubeconfig])),
    ...(yield* nodeChecks(node)),
    ...(yield* fileChecks(isControlPlane ? [] : [certificatePath("ca")])),
  ]
  yield* report(findings, call)
  const endpoint = yield* wrap("couldn't validate the identity of the API Server", discover(discovery))
  const token = formatToken(discovery.token)
  const api = new Api({ endpoint, headers: { authorization: `Bearer ${token}` }, namespace: "" })
  const context = "unable to fetch the kubeadm-config ConfigMap"
  const cluster = yield* wrap(context, fetchClusterConfiguration(api, "preflight", node.packages.kubeadm.release))
  const kubeletConfiguration = yield* wrap(
    `${context}: failed to get component configs`,
    storedText(api, "kubelet-config", "kubelet"),
  )
  if (isControlPlane) {
    yield* checkCanHostControlPlane(call, cluster)
    yield* say("[preflight] Running pre-flight checks before initializing the new control plane instance")
    yield* report([...(yield* controlPlaneChecks(node, cluster)), ...(yield* localEtcdChecks(cluster))], call)
    yield* pullImages(call, cluster)
  }
  return { ...call, api, token, cluster, kubeletConfiguration }
}

function* checkCanHostControlPlane({ flags }: Call, cluster: ClusterConfiguration): Step {
  function* check(): Step {
    if (cluster.controlPlaneEndpoint === "")
      throw commandError(
        "unable to add a new control plane instance to a cluster that doesn't have a stable controlPlaneEndpoint address",
      )
    if (!flags.given("certificate-key"))
      for (const file of sharedFiles(cluster))
        yield* wrap("failure loading a shared certificate or key", read(`${pkiDirectory}/${file}`))
  }
  const result = yield* attempt(check())
  if (result instanceof CommandError)
    throw commandError(`
One or more conditions for hosting a new control plane instance is not satisfied.

${messageOf(result)}

Please ensure that:
* The cluster has a stable controlPlaneEndpoint address.
* The certificates that must be shared among control plane instances are provided.
`)
}

/** Gives the kubelet the token, with which it requests its own certificate. */
function* bootstrapKubelet({ api, token, node, kubeletConfiguration }: Joining): Step {
  const existing = yield* wrap(`cannot get Node "${node.name}"`, api.find(`/api/v1/nodes/${node.name}`))
  if (isReady(existing))
    throw commandError(
      `a Node with name "${node.name}" and status "Ready" already exists in the cluster. You must delete the existing Node or change the name of this new joining Node`,
    )
  const { server, authority = "" } = api.connection.endpoint
  yield* write({ [bootstrapKubeconfig]: kubeconfigText(server, authority, "tls-bootstrap-token-user", { token }) })
  if (!(yield* exists(certificatePath("ca")))) yield* write({ [certificatePath("ca")]: authority })
  yield* startKubelet(kubeletConfiguration)
}

function* waitForBootstrap(): Step {
  yield* waitForKubelet()
  yield* say("[kubelet-start] Waiting for the kubelet to perform the TLS Bootstrap")
  const result = yield* attempt(retry(tlsBootstrapTimeout, () => read(kubeconfigPath("kubelet")), seconds(1)))
  yield* onNode("remove", bootstrapKubeconfig)
  if (!(result instanceof CommandError)) return
  yield* say(kubeletHelp)
  throw commandError("failed while waiting for TLS bootstrap: context deadline exceeded")
}

function* prepareControlPlane({ api, flags, node, cluster }: Joining): Step {
  const settings = settingsOf(cluster, node)
  if (flags.given("certificate-key"))
    yield* phase(
      "control-plane-prepare/download-certs",
      wrap("error downloading certs", downloadCertificates(api, flags.text("certificate-key"), cluster)),
    )
  yield* say(`[certs] Using certificateDir folder "${pkiDirectory}"`)
  for (const name of credentialNames.filter(isLeaf))
    yield* phase("control-plane-prepare/certs", ensureCredential(name, settings, node))
  yield* say(
    `[certs] Valid certificates and keys now exist in "${pkiDirectory}"`,
    '[certs] Using the existing "sa" key',
    "[kubeconfig] Generating kubeconfig files",
    `[kubeconfig] Using kubeconfig folder "${kubernetesDirectory}"`,
  )
  for (const name of ["admin", "controller-manager", "scheduler"] as const)
    yield* phase("control-plane-prepare/kubeconfig", ensureKubeconfig(name, settings, node))
  yield* say(`[control-plane] Using manifest folder "${manifestsFolder}"`)
  for (const component of components) yield* writeControlPlaneManifest(component, { cluster: settings, node })
}

function* joinControlPlane(joining: Joining): Step {
  const { node, cluster } = joining
  yield* prepareControlPlane(joining)
  const admin = yield* apiFrom(kubeconfigPath("admin"))
  if (cluster.externalEtcd) yield* say("[check-etcd] Skipping etcd check in external mode")
  else yield* phase("check-etcd", checkEtcd(admin))
  yield* phase("kubelet-start", bootstrapKubelet(joining))
  if (cluster.externalEtcd) yield* say("[control-plane-join] Using external etcd - no local stacked instance added")
  else yield* phase("etcd-join", addEtcdMember(admin, settingsOf(cluster, node), node))
  yield* phase("kubelet-wait-bootstrap", waitForBootstrap())
  yield* phase("control-plane-join/mark-control-plane", markControlPlane(admin, node))
  yield* phase("wait-control-plane", waitForControlPlane(node))
  yield* say(`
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
`)
}
