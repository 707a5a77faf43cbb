import type { Flags } from "../../../machine/config/flags.ts"
import { requireBundle, requireKeyPair, type Startup } from "../../../machine/config/startup.ts"
import type { ClientTls } from "../../../machine/net/tls.ts"

/** How the API server connects to kubelets. Without --kubelet-certificate-authority it accepts any certificate. */
export function kubeletTlsOf(startup: Startup, flags: Flags): ClientTls {
  const [certificate, key, authority] = ["client-certificate", "client-key", "certificate-authority"].map((name) =>
    flags.text(`kubelet-${name}`),
  )
  return {
    ...(certificate && key && { certificate: requireKeyPair(startup, certificate, key).certificate }),
    ...(authority && { authority: requireBundle(startup, authority) }),
  }
}
