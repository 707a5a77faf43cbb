// `--enable-admission-plugins`, `--disable-admission-plugins` and the flags of individual plugins.
import { goQuote } from "../../../core/api/go-text.ts"
import { derived } from "../../../core/base/memo.ts"
import type { Flags } from "../../../machine/config/flags.ts"
import { fail, reportNotSimulated, type Startup } from "../../../machine/config/startup.ts"
import type { AdmissionSettings } from "../config.ts"
import { defaultTolerationSeconds, toleratingFor, tolerationSeconds } from "./default-toleration-seconds.ts"
import { admissionPlugins } from "./index.ts"
import { optionalPlugins } from "./optional.ts"
import type { AdmissionPlugin } from "./plugin.ts"

const onByDefault = `NamespaceLifecycle LimitRanger ServiceAccount TaintNodesByCondition PodSecurity Priority
  DefaultTolerationSeconds DefaultStorageClass StorageObjectInUseProtection PodGroupProtection
  PersistentVolumeClaimResize RuntimeClass CertificateApproval CertificateSigning
  ClusterTrustBundleAttest CertificateSubjectRestriction DefaultIngressClass PodTopologyLabels
  PodGroupWorkloadExists NodeDeclaredFeatureValidator JobValidation PodResizeValidator
  MutatingAdmissionPolicy MutatingAdmissionWebhook ValidatingAdmissionPolicy
  ValidatingAdmissionWebhook ResourceQuota`.split(/\s+/)

const offByDefault = `AlwaysAdmit AlwaysDeny AlwaysPullImages DenyServiceExternalIPs EventRateLimit
  ExtendedResourceToleration ImagePolicyWebhook LimitPodHardAntiAffinityTopology
  NamespaceAutoProvision NamespaceExists NodeRestriction OwnerReferencesPermissionEnforcement
  PodNodeSelector PodTolerationRestriction`.split(/\s+/)

const isKnown = (name: string): boolean => onByDefault.includes(name) || offByDefault.includes(name)

export function admissionOf(startup: Startup, flags: Flags): AdmissionSettings {
  const listed = (flag: string): readonly string[] => {
    const names = flags.list(flag) ?? []
    const unknown = names.find((name) => !isKnown(name))
    return unknown ? fail(`${flag} plugin ${goQuote(unknown)} is unknown`) : names
  }
  const [enabled, disabled] = [listed("enable-admission-plugins"), listed("disable-admission-plugins")]
  const overlap = enabled.filter((name) => disabled.includes(name))
  if (overlap.length > 0)
    fail(`[${overlap.join(" ")}] in enable-admission-plugins and disable-admission-plugins overlapped`)
  const simulated = [...admissionPlugins, ...optionalPlugins].map(({ name }) => name)
  reportNotSimulated(
    startup,
    enabled.flatMap((name) => (simulated.includes(name) ? [] : `admission plugin ${name}`)),
  )
  return {
    plugins: [...onByDefault.filter((name) => !disabled.includes(name)), ...enabled],
    notReadySeconds: flags.number("default-not-ready-toleration-seconds") ?? tolerationSeconds,
    unreachableSeconds: flags.number("default-unreachable-toleration-seconds") ?? tolerationSeconds,
  }
}

/** The plugins that run. Checks that upstream has outside admission, such as RBAC's, cannot be turned off. */
export const selectedPlugins = derived((settings: AdmissionSettings): readonly AdmissionPlugin[] =>
  [...optionalPlugins, ...admissionPlugins]
    .filter(({ name }) => !isKnown(name) || settings.plugins.includes(name))
    .map((plugin) =>
      plugin === defaultTolerationSeconds
        ? toleratingFor(settings.notReadySeconds, settings.unreachableSeconds)
        : plugin,
    ),
)
