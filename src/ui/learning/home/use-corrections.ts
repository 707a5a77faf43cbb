import { useEffect, useState } from "react"
import { useSavedClusters } from "../../cluster/saving/cluster-list.ts"
import { assignmentsIn, library, useLibrary } from "../course/library.ts"
import { useStudent } from "../course/student.ts"
import { currentWork } from "../course/work.ts"

/** The ids of the assignments that were corrected after the student had worked on them. Empty until they are known. */
export function useCorrections(): readonly string[] {
  const [ids, setIds] = useState<readonly string[]>([])
  const hasWork = useSavedClusters(({ clusters }) => clusters.length > 0)
  const [state, student] = [useLibrary(), useStudent()]
  useEffect(() => {
    if (!hasWork || assignmentsIn(state).length === 0) return undefined
    let isCurrent = true
    const find = async (): Promise<void> => {
      const { correctedAssignments } = await import("./corrections.ts")
      const found = await correctedAssignments(assignmentsIn(library.getState()), { ...(await currentWork()), student })
      if (isCurrent) setIds(found)
    }
    // Offline, the course cannot have changed.
    find().catch(() => {})
    return () => {
      isCurrent = false
    }
  }, [hasWork, state.catalog, state.imported, student])
  return ids
}
