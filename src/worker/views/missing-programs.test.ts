import { expect, test } from "vitest"
import { ObjectTracker } from "./object-changes.ts"

const key = "/registry/events/shop/web.1"
const event = (reason: string, message: string) => ({
  key,
  object: {
    kind: "Event",
    metadata: { name: "web.1", namespace: "shop" },
    involvedObject: { uid: "web" },
    reason,
    message,
  },
})
const notFound = 'Liveness probe errored: exec: "curl": executable file not found in $PATH'
const missingIn = (objects: ObjectTracker, uid = "web") => objects.missingProgramOf({ metadata: { uid } } as never)

test.each([
  ["Unhealthy", notFound, "curl"],
  ["Unhealthy", 'exec: "/check": stat /check: no such file or directory', "/check"],
  ["Unhealthy", 'exec: "/check": permission denied', undefined],
  ["Failed", notFound, undefined],
])("the Event %s, %j, says that a probe lacks %j", (reason, message, file) => {
  const objects = new ObjectTracker(0)
  objects.apply(event(reason, message) as never)
  expect([missingIn(objects), missingIn(objects, "other")]).toEqual([file, undefined])
})

test("a move to a time without that Event forgets the program, and makes a new version", () => {
  const objects = new ObjectTracker(0)
  objects.apply(event("Unhealthy", notFound) as never)
  const { version } = objects
  objects.replaceAll([])
  expect([missingIn(objects), objects.version > version]).toEqual([undefined, true])
})
