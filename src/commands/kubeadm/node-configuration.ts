// kubeadm's InitConfiguration and JoinConfiguration. Most of their fields are read as the flags that they stand for.
// https://kubernetes.io/docs/reference/config-api/kubeadm-config.v1beta4/
import { parseToken } from "../../core/api/bootstrap-token.ts"
import { goQuote } from "../../core/api/go-text.ts"
import { parseAddress } from "../../core/base/cidr.ts"
import { parseDuration } from "../../core/base/duration.ts"
import { listAt, textAt } from "../../core/base/json-path.ts"
import { isObject, type Json, type JsonObject } from "../../core/base/json.ts"
import { certificatePath } from "../../machine/config/kubeadm/certificates.ts"
import { apiServerPort } from "../../machine/config/kubeadm/settings.ts"
import { commandError } from "../../machine/command-kit/errors.ts"
import { Flags } from "../../machine/command-kit/flags.ts"
import { nodeTokenGroup } from "./cluster-objects.ts"
import type { Call, Registration, Step } from "./command.ts"
import { readConfigFile } from "./config-file.ts"
import { tokenUsages } from "./token.ts"
import { validateCertificateKey } from "./uploaded-certificates.ts"

const sharedFields = {
  "nodeRegistration.criSocket": "cri-socket",
  "nodeRegistration.ignorePreflightErrors": "ignore-preflight-errors",
  "nodeRegistration.name": "node-name",
  skipPhases: "skip-phases",
}

const initFields = {
  ...sharedFields,
  "bootstrapTokens.token": "token",
  "bootstrapTokens.ttl": "token-ttl",
  "bootstrapTokens.description": "token-description",
  certificateKey: "certificate-key",
  "localAPIEndpoint.advertiseAddress": "apiserver-advertise-address",
}

/** The address is an argument on the command line. */
const endpointName = "api-server-endpoint"

const joinFields = {
  ...sharedFields,
  "controlPlane.certificateKey": "certificate-key",
  "controlPlane.localAPIEndpoint.advertiseAddress": "apiserver-advertise-address",
  "discovery.bootstrapToken.apiServerEndpoint": endpointName,
  "discovery.bootstrapToken.caCertHashes": "discovery-token-ca-cert-hash",
  "discovery.bootstrapToken.token": "discovery-token",
  "discovery.bootstrapToken.unsafeSkipCAVerification": "discovery-token-unsafe-skip-ca-verification",
  "discovery.file.kubeConfigPath": "discovery-file",
  "discovery.tlsBootstrapToken": "tls-bootstrap-token",
}

export const defaultTimeouts = {
  controlPlaneComponentHealthCheck: "4m0s",
  discovery: "5m0s",
  etcdAPICall: "2m0s",
  kubeletHealthCheck: "4m0s",
  kubernetesAPICall: "1m0s",
  tlsBootstrap: "5m0s",
  upgradeManifests: "5m0s",
}

/** The fields for which only the default value is simulated. */
const defaults: JsonObject = {
  bootstrapTokens: { groups: [nodeTokenGroup], usages: tokenUsages },
  caCertPath: certificatePath("ca"),
  controlPlane: { localAPIEndpoint: { bindPort: apiServerPort } },
  localAPIEndpoint: { bindPort: apiServerPort },
  nodeRegistration: { imagePullPolicy: "IfNotPresent", imagePullSerial: true },
  timeouts: defaultTimeouts,
}

/** The values that are set, by dotted path. A path has no indexes. */
function fieldsOf(value: Json, path: readonly string[] = []): readonly (readonly [string, readonly string[]])[] {
  if (isObject(value)) return Object.entries(value).flatMap(([field, each]) => fieldsOf(each, [...path, field]))
  const items: readonly Json[] = (Array.isArray(value) ? value : [value]).filter((each) => each !== null && each !== "")
  if (items.some(isObject)) return items.flatMap((each) => fieldsOf(each, path))
  const texts = items.map((each) => (typeof each === "string" ? each : JSON.stringify(each)))
  return texts.length === 0 ? [] : [[path.join("."), texts]]
}

const readElsewhere =
  /^(apiVersion|kind|nodeRegistration\.(taints\.(key|value|effect)|kubeletExtraArgs\.(name|value)))$/

/** Returns the value of the field that stands for `flag`, or refuses it. */
function checkedValue(field: string, flag: string, text: string): string {
  const invalid = (reason: string): Error => commandError(`${field}: Invalid value: ${goQuote(text)}: ${reason}`)
  if (flag === "certificate-key") validateCertificateKey(text, field)
  if (flag === "token" && !parseToken(text)) throw invalid("the bootstrap token is invalid")
  if (flag === "token-ttl" && parseDuration(text) === undefined) throw invalid("not a duration, such as 24h")
  if (flag === "apiserver-advertise-address" && !parseAddress(text)) throw invalid("not an IP address")
  if (flag.endsWith("-skip-ca-verification") && !["true", "false"].includes(text)) throw invalid("not a boolean")
  return text
}

/** The flags of the command line, after those that the document stands for. */
function flagsOf(document: JsonObject, flagsByField: Readonly<Record<string, string>>, typed: Flags): Flags {
  const fixed = new Map(fieldsOf(defaults))
  const values = new Map<string, readonly string[]>()
  for (const [field, texts] of fieldsOf(document)) {
    const flag = Object.hasOwn(flagsByField, field) ? flagsByField[field] : undefined
    const isDefault = fixed.get(field)?.toSorted().join() === texts.toSorted().join()
    if (flag !== undefined)
      values.set(
        flag,
        texts.map((text) => checkedValue(field, flag, text)),
      )
    else if (!isDefault && !readElsewhere.test(field))
      throw commandError(`the ${textAt(document, "kind")}'s ${field} is not valid, or this value is not simulated`)
  }
  for (const name of typed.names()) {
    const earlier = name === "ignore-preflight-errors" ? (values.get(name) ?? []) : []
    values.set(name, [...earlier, ...typed.list(name)])
  }
  return new Flags(values)
}

/** Upstream: ValidateMixedArguments. */
function checkMixedFlags(flags: Flags): void {
  const allowed = ["config", "ignore-preflight-errors", "kubeconfig", "node-name", "upload-certs", "v"]
  const mixed = flags.names().filter((name) => !allowed.includes(name) && !name.startsWith("skip-"))
  if (mixed.length > 0) throw commandError(`can not mix '--config' with arguments [${mixed.toSorted().join(" ")}]`)
}

function registrationOf(document: JsonObject): Registration {
  const section = isObject(document["nodeRegistration"]) ? document["nodeRegistration"] : {}
  const kubeletArgs = listAt(section, "kubeletExtraArgs").map(
    (each) => `--${textAt(each, "name")}=${textAt(each, "value")}`,
  )
  return {
    kubeletArgs,
    ...(Array.isArray(section["taints"]) && { taints: listAt(section, "taints") }),
  }
}

/** The call with the settings of the InitConfiguration in its `--config` file. */
export function* withInitConfiguration(call: Call): Step<Call> {
  if (!call.flags.given("config")) return call
  checkMixedFlags(call.flags)
  const { InitConfiguration: document = {}, KubeletConfiguration: kubelet } = yield* readConfigFile(call.flags)
  if (listAt(document, "bootstrapTokens").length > 1)
    throw commandError("more than one entry in bootstrapTokens is not simulated: use kubeadm token create")
  const flags = flagsOf(document, initFields, call.flags)
  return { ...call, flags, registration: registrationOf(document), ...(kubelet && { kubelet }) }
}

/** The call with the settings of the JoinConfiguration in its `--config` file. */
export function* withJoinConfiguration(call: Call): Step<Call> {
  if (!call.flags.given("config")) return call
  checkMixedFlags(call.flags)
  const { JoinConfiguration: document } = yield* readConfigFile(call.flags)
  if (!document) throw commandError("no JoinConfiguration found in the supplied config")
  const flags = flagsOf(document, joinFields, call.flags)
  return {
    ...call,
    flags: isObject(document["controlPlane"]) ? flags.with("control-plane", "true") : flags,
    args: [...call.args, ...flags.list(endpointName)],
    registration: registrationOf(document),
  }
}
