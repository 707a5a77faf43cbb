import type { JsonObject } from "../../../core/base/json.ts"
import type { Call, Command } from "../command.ts"
import { commandError } from "../../../machine/command-kit/errors.ts"
import type { Flag } from "../../../machine/command-kit/flags.ts"
import { createGenerated, generatorFlags, metadataFor, oneName, requireFlags } from "../generate.ts"

const group = "rbac.authorization.k8s.io"
const subjectFlags: readonly Flag[] = ["user", "group", "serviceaccount"].map((name) => ({ name, type: "array" }))

/** `kubectl create rolebinding NAME --role=…|--clusterrole=… --user=… --group=… --serviceaccount=NAMESPACE:NAME`. */
export const createRoleBinding: Command = {
  name: "create rolebinding",
  flags: [...generatorFlags, ...subjectFlags, { name: "role", type: "text" }, { name: "clusterrole", type: "text" }],
  *run(call) {
    const name = oneName(call)
    const [role, clusterRole] = [call.flags.text("role"), call.flags.text("clusterrole")]
    if ((role === "") === (clusterRole === ""))
      throw commandError("exactly one of clusterrole or role must be specified")
    const roleRef = role === "" ? { kind: "ClusterRole", name: clusterRole } : { kind: "Role", name: role }
    yield* createGenerated(call, bindingOf("RoleBinding", metadataFor(call, name), call, roleRef), {
      errorPrefix: "failed to create rolebinding: ",
    })
  },
}

/** `kubectl create clusterrolebinding NAME --clusterrole=… --user=…`. */
export const createClusterRoleBinding: Command = {
  name: "create clusterrolebinding",
  flags: [...generatorFlags, ...subjectFlags, { name: "clusterrole", type: "text" }],
  *run(call) {
    requireFlags(call, "clusterrole")
    const name = oneName(call)
    yield* createGenerated(
      call,
      bindingOf("ClusterRoleBinding", { name }, call, { kind: "ClusterRole", name: call.flags.text("clusterrole") }),
      { errorPrefix: "failed to create clusterrolebinding: " },
    )
  },
}

const bindingOf = (kind: string, metadata: JsonObject, { flags }: Call, roleRef: JsonObject): JsonObject => {
  const subjects = subjectsOf(flags.list("user"), flags.list("group"), flags.list("serviceaccount"))
  return {
    kind,
    apiVersion: `${group}/v1`,
    metadata,
    ...(subjects.length > 0 ? { subjects } : {}),
    roleRef: { apiGroup: group, ...roleRef },
  }
}

/** Builds the `subjects` of a binding. */
function subjectsOf(
  users: readonly string[],
  groups: readonly string[],
  serviceAccounts: readonly string[],
): readonly JsonObject[] {
  const accounts = serviceAccounts.map((account) => {
    const [namespace = "", name = "", ...more] = account.split(":")
    if (namespace === "" || name === "" || more.length > 0)
      throw commandError("serviceaccount must be <namespace>:<name>")
    return { kind: "ServiceAccount", name, namespace }
  })
  return [
    ...users.map((name) => ({ kind: "User", apiGroup: group, name })),
    ...groups.map((name) => ({ kind: "Group", apiGroup: group, name })),
    ...accounts,
  ]
}
