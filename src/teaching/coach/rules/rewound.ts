import { objectsOfCondition } from "../lesson.ts"
import { find, isSame, keyOf, missingObject, named, objectsCreatedBy, type Ref } from "../objects.ts"
import { advice, type Rule } from "../situation.ts"

/** The learner has rewound to before an object existed that the command, or the lesson's task, needs. */
export const rewound: Rule = (situation) => {
  const { cluster, registry, lesson, line } = situation
  const { future } = cluster
  if (!future) return undefined
  const comesLater = (ref: Ref): boolean =>
    future.subjects.has(keyOf(ref)) ||
    future.commands.some((each) => objectsCreatedBy(each.line, each.stdin, registry).some((made) => isSame(made, ref)))
  const needed =
    line === "" && future.isOwnBranch
      ? objectsOfCondition(lesson?.goal?.condition ?? "", registry).filter((ref) => !find(cluster, ref))
      : [missingObject(situation)]
  const ref = needed.find((each) => each && comesLater(each))
  return (
    ref &&
    advice(`You rewound to a time when ${named(ref)} did not exist${line === "" ? ", and the task needs it" : ""}.`, {
      type: "present",
      branch: future.branch,
      at: future.end,
    })
  )
}
