import type { SigningRequest } from "../../../core/api/kinds/certificates/certificate-signing-request.ts"
import { objectPath } from "../../../core/api/path.ts"
import { filenameFlags, outputFlag, type Command } from "../command.ts"
import { eachSubject } from "../visitor.ts"
import { commandError } from "../../../machine/command-kit/errors.ts"
import { report } from "../output.ts"

/** `kubectl certificate approve` and `deny`: add a condition through the `approval` subresource. */
const decide = (verb: string, type: string, reason: string): Command => ({
  name: `certificate ${verb}`,
  flags: [...filenameFlags, outputFlag, { name: "force", type: "bool" }],
  *run(call) {
    if (call.args.length === 0 && !call.flags.given("filename"))
      throw commandError("one or more CSRs must be specified as <name> or -f <filename>")
    const names = call.args.map((name) => (name.includes("/") ? name : `certificatesigningrequests/${name}`))
    const done = type.toLowerCase()
    yield* eachSubject(call, names, function* ({ kind, name, object }) {
      const { status } = object as SigningRequest
      const conditions = status?.conditions ?? []
      const isDecided = conditions.some((condition) => condition.type === type)
      if (!isDecided || call.flags.bool("force")) {
        const condition = {
          type,
          status: "True",
          reason,
          message: `This CSR was ${done} by kubectl certificate ${verb}.`,
        }
        const body = {
          ...object,
          status: { ...status, conditions: isDecided ? conditions : [...conditions, condition] },
        }
        const response = yield* call.client.attempt("PUT", objectPath(kind, "", name, "approval"), body)
        if (!response.ok) return response.failure
      }
      yield* report(call, kind, object, done)
      return undefined
    })
  },
})

export const certificateApprove = decide("approve", "Approved", "KubectlApprove")
export const certificateDeny = decide("deny", "Denied", "KubectlDeny")
