import { Film, Flag, Images, ListOrdered, Presentation } from "lucide-react"
import { world } from "../../cluster/engine/world.ts"
import { isEmbedded } from "../../platform/is-embedded.ts"
import { lecture, openLectureDialog, startLectureTask } from "../../view-state/lecture.ts"
import { currentCluster } from "../../cluster/saving/current-cluster.ts"

function canLecture(): boolean {
  const { booted, failed, policy } = world.getState()
  const isOpen = booted !== undefined && !failed && currentCluster.getState().until === undefined
  return isOpen && !isEmbedded && policy.can.lecture && lecture.getState().task === undefined
}

const hasMoments = (): boolean => canLecture() && world.getState().moments.length > 0

/** The page actions for lectures. */
export const lectureActions = {
  "add-moment": {
    icon: Flag,
    key: "a",
    does: "lecture>add",
    isPossible: canLecture,
    run: () => canLecture() && openLectureDialog("add"),
  },
  "start-lecture": {
    icon: Presentation,
    does: "lecture>start",
    isPossible: hasMoments,
    run: () => startLectureTask({ type: "lecture" }),
  },
  "edit-moments": {
    icon: ListOrdered,
    does: "lecture>edit",
    isPossible: hasMoments,
    run: () => openLectureDialog("edit"),
  },
  "export-moments": {
    icon: Images,
    does: "lecture>exportImages",
    isPossible: hasMoments,
    run: () => startLectureTask({ type: "images" }),
  },
  "export-animation": {
    icon: Film,
    does: "lecture>exportAnimation",
    isPossible: canLecture,
    run: () => openLectureDialog("animation"),
  },
} as const
