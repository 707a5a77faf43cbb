import type { Job } from "../../../core/api/kinds/batch/job-types.ts"

/** A finished Job's Complete or Failed condition; undefined while it is running. */
export const finishedConditionOf = ({
  status,
}: Job): NonNullable<NonNullable<Job["status"]>["conditions"]>[number] | undefined =>
  status?.conditions?.find(({ type, status: value }) => (type === "Complete" || type === "Failed") && value === "True")
