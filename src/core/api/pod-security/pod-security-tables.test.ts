import { describeRows, type RowCheckers, type Row } from "../../../dev/testing/tables.ts"
import { baselineChecks as baseline } from "./baseline.ts"
import type { Check, CheckedPod } from "./check.ts"
import { namespacePolicy, parseVersion, standardText } from "./levels.ts"
import { restrictedChecks as restricted } from "./restricted.ts"

const latest = Infinity

const judge =
  (check: Check, minor = latest): RowCheckers[string] =>
  (row) => {
    const pod: CheckedPod = row["pod"] ?? {
      metadata: row["metaData"] ?? {},
      spec: row["podSpec"] ?? { containers: [] },
    }
    const { reason = "", detail = "" } = check({ ...pod, spec: { ...pod.spec } }, minor) ?? {}
    return reason === (row["expectReason"] ?? "") && detail === (row["expectDetail"] ?? "")
  }

interface GoStandard {
  readonly Level: string
  readonly Version: { readonly latest: boolean; readonly minor: number }
}

const goText = ({ Level, Version }: GoStandard): string =>
  `${Level}:${Version.latest ? "latest" : `v1.${Version.minor}`}`

function judgePolicy(row: Row): boolean {
  const { enforce, audit, warn, errors } = namespacePolicy(row["labels"])
  const { Enforce, Audit, Warn } = row["expect"] ?? ({} as Row)
  const expected = ([Enforce, Audit, Warn] as unknown as GoStandard[]).map(goText)
  return (
    [enforce, audit, warn].map(standardText).join() === expected.join() &&
    errors.length > 0 === Boolean(row["expectErr"])
  )
}

describeRows(
  "pod-security",
  {
    TestAllowPrivilegeEscalation_1_25: judge(restricted.allowPrivilegeEscalation.check, 25),
    TestAllowPrivilegeEscalation_1_8: judge(restricted.allowPrivilegeEscalation.check, 8),
    TestCheckAppArmor_Allowed: judge(baseline.appArmorProfile),
    TestCheckAppArmor_Forbidden: judge(baseline.appArmorProfile),
    TestCapabilitiesRestricted_1_22: judge(restricted.capabilities.check, 22),
    TestHostPort: judge(baseline.hostPorts),
    TestHostProbesAndHostLifecycle: judge(baseline.hostProbes),
    TestPrivileged: judge(baseline.privileged),
    TestProcMountRestricted: judge(restricted.procMount.check),
    TestRestrictedVolumes: judge(restricted.volumeTypes.check),
    TestRunAsNonRoot: judge(restricted.runAsNonRoot.check),
    TestRunAsUser: judge(restricted.runAsUser.check),
    TestSELinuxOptions: judge(baseline.seLinuxOptions),
    TestSeccompProfileBaseline_1_0: judge(baseline.seccompProfile, 0),
    TestSeccompProfileBaseline_1_19: judge(baseline.seccompProfile, 19),
    TestSeccompProfileRestricted_1_19: judge(restricted.seccompProfile.check, 19),
    TestSeccompProfileRestricted_1_25: judge(restricted.seccompProfile.check, 25),
    TestSysctls: judge(baseline.sysctls, 0),
    TestSysctls_1_27: judge(baseline.sysctls, 27),
    TestSysctls_1_29: judge(baseline.sysctls, 29),
    TestSysctls_1_32: judge(baseline.sysctls, 32),
    TestParseVersion: (row) =>
      typeof row === "string"
        ? parseVersion(row) === undefined
        : parseVersion(row["latest"] ? "latest" : `v1.${row["minor"]}`) === (row["latest"] ? latest : row["minor"]),
    TestPolicyToEvaluate: judgePolicy,
  },
  // kubernetes/apiserver/admission/pod-security.test.ts runs these.
  ["TestValidatePodAndController", "TestExemptNamespaceWarning"],
)
