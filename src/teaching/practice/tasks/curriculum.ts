export const examNames = ["ckad", "cka"] as const
export type ExamName = (typeof examNames)[number]

export const examMinutes = 120
export const defaultPassPercent = 66

export interface Domain {
  /** The prefix of its competencies in `messages/exams.ts`. */
  readonly id: string
  readonly title: string
  /** Its points in an exam of 100. */
  readonly weight: number
  readonly taskCount: number
}

/** The domains and weights of the CNCF's curricula (github.com/cncf/curriculum). */
export const domainsOf: Readonly<Record<ExamName, readonly Domain[]>> = {
  ckad: [
    { id: "D1", title: "Application design and build", weight: 20, taskCount: 3 },
    { id: "D2", title: "Application deployment", weight: 20, taskCount: 3 },
    { id: "D3", title: "Application observability and maintenance", weight: 15, taskCount: 3 },
    { id: "D4", title: "Application environment, configuration and security", weight: 25, taskCount: 4 },
    { id: "D5", title: "Services and networking", weight: 20, taskCount: 3 },
  ],
  cka: [
    { id: "A4", title: "Troubleshooting", weight: 30, taskCount: 5 },
    { id: "A5", title: "Cluster architecture, installation and configuration", weight: 25, taskCount: 4 },
    { id: "A2", title: "Workloads and scheduling", weight: 15, taskCount: 3 },
    { id: "A3", title: "Services and networking", weight: 20, taskCount: 3 },
    { id: "A1", title: "Storage", weight: 10, taskCount: 2 },
  ],
}

/** The title that each track has in the course. */
export const trackTitles = {
  basics: "How Kubernetes works",
  shipping: "Ship an application",
  applications: "Running applications",
  networking: "Networking and storage",
  policy: "Access and policy",
  cluster: "Running a cluster",
  security: "Security",
} as const
export type Track = keyof typeof trackTitles
export const tracks = Object.keys(trackTitles) as readonly Track[]

export const trackTitled = (title: string): Track | undefined => tracks.find((track) => trackTitles[track] === title)
