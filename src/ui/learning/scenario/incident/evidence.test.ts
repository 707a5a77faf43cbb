import { expect, test } from "vitest"
import { micros } from "../../../../core/base/time.ts"
import type { Entry } from "../../../tools/terminal/transcript.ts"
import { firstCommandShowing } from "./evidence.ts"

const entry = (text: string, after = -1): Entry => ({ id: 1, text, branch: 0, at: micros(0), after: micros(after) })
const laptop = [
  entry("learner@laptop:~$ echo TargetPort: 80 > notes\n", 5),
  entry("learner@laptop:~$ kubectl describe svc\n", 30),
  entry("Target"),
  entry("Port:      80/TCP\n"),
]
const node = [entry("root@node-1:~# cat dump\n", 20), entry("TargetPort: 80\n")]

test("finds the earliest command of any tab whose output, not its line, has the text", () => {
  expect(firstCommandShowing([laptop, node], "TargetPort:  80", [micros(0), micros(99)])).toEqual({
    line: "cat dump",
    at: 20,
  })
  expect(firstCommandShowing([laptop], "TargetPort: 80", [micros(0), micros(99)])?.line).toBe("kubectl describe svc")
  expect(firstCommandShowing([laptop], "TargetPort: 80", [micros(0), micros(29)])).toBeUndefined()
})
