# Two independent clusters. group_vars marks each group as a cluster.
all:
  children:
    berlin:
      hosts:
        berlin-1:
        berlin-2:
        berlin-3:
        berlin-4:
    lisbon:
      hosts:
        lisbon-1:
        lisbon-2:
