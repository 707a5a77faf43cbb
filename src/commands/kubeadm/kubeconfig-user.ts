import { issue, yearMicros } from "../../core/api/x509/pki.ts"
import { base64OfBytes } from "../../core/base/base64.ts"
import type { Micros } from "../../core/base/time.ts"
import { commandError } from "../../machine/command-kit/errors.ts"
import { kubeconfigText, serverUrl } from "../../machine/config/kubeadm/kubeconfigs.ts"
import { print } from "../../machine/terminal/effects.ts"
import { settingsOf } from "./cluster-configuration.ts"
import type { Command } from "./command.ts"
import { newIssuance, readAuthority } from "./credentials.ts"
import { configFlag } from "./config-file.ts"
import { configurationFrom } from "./init.ts"

/** Prints a kubeconfig for another user, with a certificate that the CA's key on this node signs. */
export const kubeconfigUser: Command = {
  name: "kubeconfig user",
  summary: "Output a kubeconfig file for an additional user",
  flags: [
    configFlag,
    { name: "client-name", type: "text" },
    { name: "org", type: "list" },
    { name: "token", type: "text" },
    { name: "validity-period", type: "duration" },
  ],
  *run(call) {
    const { flags, node } = call
    const user = flags.text("client-name")
    if (user === "") throw commandError('required flag(s) "client-name" not set')
    const { endpoint } = settingsOf(yield* configurationFrom(call), node)
    const authority = yield* readAuthority("ca")
    const issuance = {
      ...(yield* newIssuance()),
      validityMicros: flags.duration("validity-period", yearMicros as Micros),
    }
    const { certificate, key } = issue(
      { commonName: user, organizations: flags.list("org"), usages: ["client auth"] },
      authority,
      issuance,
    )
    const credentials = flags.given("token")
      ? { token: flags.text("token") }
      : { "client-certificate-data": base64OfBytes(certificate), "client-key-data": base64OfBytes(key) }
    yield* print(kubeconfigText(serverUrl(endpoint), authority.certificate, user, credentials))
  },
}
