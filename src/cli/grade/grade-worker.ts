// The entry point of a grading thread.
import { parentPort } from "node:worker_threads"
import { grade } from "../../worker/grading/grade.ts"
import { verify } from "../../worker/grading/verify.ts"
import type { VerifyRequest } from "../../worker/protocol/class-sheet.ts"
import type { GradeRequest } from "../../worker/protocol/grading.ts"
import { provideQuickJs } from "../../machine/javascript/binary.ts"
import { readQuickJs } from "../quickjs.ts"

provideQuickJs(readQuickJs)
parentPort?.on("message", (request: GradeRequest | VerifyRequest) => {
  if (request.type === "verify") return parentPort?.postMessage(verify(request))
  void grade(request.scenario, request.submission, request.archive).then((result) => parentPort?.postMessage(result))
})
