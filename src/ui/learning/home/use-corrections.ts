import { useEffect, useState } from "react"
import { useStore } from "zustand"
import { useSavedClusters } from "../../cluster/saving/cluster-list.ts"
import { assignmentsIn, library } from "../course/library.ts"
import { useStudent } from "../course/student.ts"
import { currentWork } from "../course/work.ts"

/** The ids of the assignments that were corrected after the student had worked on them. Empty until they are known. */
export function useCorrections(): readonly string[] {
  const [ids, setIds] = useState<readonly string[]>([])
  const hasWork = useSavedClusters(({ clusters }) => clusters.length > 0)
  const student = useStudent()
  const [catalog, imported] = [
    useStore(library, (state) => state.catalog),
    useStore(library, (state) => state.imported),
  ]
  useEffect(() => {
    const assignments = assignmentsIn({ catalog, imported, error: undefined })
    if (!hasWork || assignments.length === 0) return undefined
    let isCurrent = true
    const find = async (): Promise<void> => {
      const { correctedAssignments } = await import("./corrections.ts")
      const found = await correctedAssignments(assignments, { ...(await currentWork()), student })
      if (isCurrent) setIds(found)
    }
    // Offline, the course cannot have changed.
    find().catch(() => {})
    return () => {
      isCurrent = false
    }
  }, [hasWork, catalog, imported, student])
  return ids
}
