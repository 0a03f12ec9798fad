name: Bug report
description: Report a wrong plan, a failed run or a misleading message.
labels: [bug]
body:
  - type: markdown
    attributes:
      value: |
        To report a vulnerability, follow the policy in the **Security** tab instead.
        Remove keys, passwords, k3s tokens and private addresses from everything that you paste.
  - type: textarea
    id: problem
    attributes:
      label: What happened?
      description: Give the command or the inventory edit, its result, and what you expected.
    validations:
      required: true
  - type: input
    id: version
    attributes:
      label: Version of fleet-role
      description: Give the workflow's `uses:` line, the output of `fleet-role --version`, or the commit of your clone.
    validations:
      required: true
  - type: textarea
    id: cluster
    attributes:
      label: Cluster
      description: Name the k3s version, the tool that installed it, the hosts' operating systems, and whether k3s runs under systemd or Docker Compose.
  - type: textarea
    id: output
    attributes:
      label: Output
      description: Paste the run's report, and the output of `fleet-role status`, which changes nothing.
      render: text
  - type: textarea
    id: inventory
    attributes:
      label: Inventory
      description: Paste the smallest inventory that shows the problem.
      render: text
