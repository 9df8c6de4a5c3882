// SPDX-License-Identifier: GPL-2.0-only
// Describes each key of a profile. The reader and the JSON Schema derive from it.
#pragma once

#include "model/base/knob.h"
#include "model/kubernetes/profile/profile.h"

namespace etcdlab::kube
{

inline constexpr double LONGEST_WAIT = 86400e9; //!< a day
inline constexpr double LARGEST_OBJECT = 1.5 * 1024 * 1024;

template <class Visitor>
void
Describe(Visitor& v, ContainerConfig& c)
{
    v.Field("name", c.name, {.help = "Name of the container"});
    v.Field("pull",
            c.pull,
            {.help = "Time to pull the container's image. 0s means that the node already has it",
             .max = LONGEST_WAIT});
    v.Field(
        "start",
        c.start,
        {.help = "Time from the container's creation until it is running", .max = LONGEST_WAIT});
    v.Field("ready",
            c.ready,
            {.help = "Time from when the container is running until its readiness probe succeeds. "
                     "If null, it has no probe",
             .max = LONGEST_WAIT});
    v.Field("runs",
            c.runs,
            {.help = "How long the container runs before it exits. If null, it runs forever or "
                     "until its program ends",
             .max = LONGEST_WAIT});
    v.Field("exit_code", c.exitCode, {.help = "The container's exit code", .max = 255});
    v.Field("program",
            c.program,
            {.help = "The container's API requests: the name of an entry under programs"});
}

template <class Visitor>
void
Describe(Visitor& v, PodConfig& c)
{
    v.Map("labels", c.labels, {.help = "Labels of the pods"});
    v.Field(
        "bytes", c.bytes, {.help = "Size of a new pod in etcd", .min = 1, .max = LARGEST_OBJECT});
    v.Field("restart_policy",
            c.restartPolicy,
            {.help = "When a container that exits is restarted",
             .choices = {"always", "on-failure", "never"}});
    v.Field("service_account",
            c.serviceAccount,
            {.help = "The service account whose token the pod mounts"});
    v.Field("host_ports",
            c.hostPorts,
            {.help = "Host ports. Two pods with the same host port cannot run on one node"});
    v.List("containers", c.containers, {.help = "The pod's containers"});
}

template <class Visitor>
void
Describe(Visitor& v, DefinedConfig& c)
{
    v.Field("resource", c.resource, {.help = "Plural name of the resource, as in API paths"});
    v.Field("group", c.group, {.help = "API group of the resource"});
    v.Field("kind", c.kind, {.help = "Kind of the resource"});
    v.Field("versions", c.versions, {.help = "Served API versions, each with its own storage"});
}

template <class Visitor>
void
Describe(Visitor& v, ObjectConfig& c)
{
    v.Field(
        "resource", c.resource, {.help = "Plural name of the object's resource, as in API paths"});
    v.Field("name", c.name, {.help = "Name of the object"});
    v.Field("namespace",
            c.nameSpace,
            {.help = "Namespace of the object. It is ignored for cluster-scoped resources"});
    v.Field("bytes",
            c.bytes,
            {.help = "Size of the new object in etcd, including managed fields",
             .min = 1,
             .max = LARGEST_OBJECT});
    v.Map("labels",
          c.labels,
          {.help = "Labels of the object. A pod also gets the labels of its template"});
    v.Field("pod", c.pod, {.help = "The pod template: the name of an entry under pods"});
    v.Field("replicas",
            c.replicas,
            {.help = "Number of replicas or, for a job, of completions", .max = 1e5});
    v.Map("selector",
          c.selector,
          {.help = "Label selector for pods. It defaults to the labels of the pod template. A "
                   "service without a selector gets no endpoints automatically"});
    v.Field(
        "headless", c.headless, {.help = "Whether the service is headless, without a cluster IP"});
    v.Optional(
        "defines", c.defines, {.help = "The resource that a custom resource definition defines"});
}

template <class Visitor>
void
Describe(Visitor& v, StepConfig& c)
{
    v.Field("do", c.verb, {.help = "The action of the step", .kind = "verb"});
    v.Field("objects",
            c.objects,
            {.help = "The objects to act on: the name of an entry under objects. It defaults to "
                     "the current object of the phase"});
    v.Field(
        "mode",
        c.mode,
        {.help =
             "Order of the requests. serial sends one at a time, and parallel sends all at once. "
             "batches sends consecutive objects of one type concurrently, one type after another",
         .choices = {"serial", "parallel", "batches"}});
    v.Field("which",
            c.which,
            {.help = "Whether to act on all objects, or only on those that this run has created",
             .choices = {"all", "created"}});
    v.Field("think",
            c.think,
            {.help = "Client-side processing time before each request. Concurrent requests are "
                     "prepared one after another",
             .max = LONGEST_WAIT});
    v.Field("accept",
            c.accept,
            {.help = "The expected outcomes, from ok, NotFound, AlreadyExists and Conflict. Any "
                     "other outcome ends the run",
             .min = 1,
             .max = 4,
             .kind = "outcome"});
    v.Field("resource", c.resource, {.help = "Plural name of the resource to list"});
    v.Field("namespace",
            c.nameSpace,
            {.help = "The namespace to list. If empty, all namespaces are listed"});
    v.Field(
        "from",
        c.from,
        {.help =
             "Whether to read from etcd or from the API server's watch cache (resourceVersion=0)",
         .choices = {"etcd", "watch-cache"}});
    v.Field("bytes",
            c.bytes,
            {.help = "New size of the object. If null, the size does not change",
             .min = 1,
             .max = LARGEST_OBJECT});
    v.Field("conditional",
            c.conditional,
            {.help = "Whether the request carries the last resourceVersion that was read, so that "
                     "it can fail with a conflict"});
    v.Field(
        "until",
        c.until,
        {.help =
             "The condition to wait for. Objects other than jobs and pods are complete immediately",
         .choices = {"established", "complete", "running", "ready", "exists", "gone"}});
    v.Field(
        "poll",
        c.poll,
        {.help = "Polling interval. Each poll checks the objects in order and stops at the first "
                 "that does not meet the condition. If null, the client lists and watches instead",
         .min = 1e6,
         .max = LONGEST_WAIT});
    v.Field("timeout",
            c.timeout,
            {.help = "Time after which waiting fails the run", .max = LONGEST_WAIT});
    v.Field("time", c.time, {.help = "Duration of the pause", .max = LONGEST_WAIT});
    v.Field("times", c.times, {.help = "Number of repetitions", .min = 1, .max = 1e7});
    v.Field("every",
            c.every,
            {.help = "Interval between the starts of repetitions, whether or not earlier ones have "
                     "finished. If null, they run one after another",
             .min = 1,
             .max = LONGEST_WAIT});
    v.Field("counter",
            c.counter,
            {.help = "Name of the variable that counts the repetitions, starting at 0"});
    v.Field("lock", c.lock, {.help = "Name of a lock that all releases share"});
    v.Field("node", c.node, {.help = "Name of the node"});
    v.Field("power",
            c.power,
            {.help = "Whether to power the node on or off", .choices = {"on", "off"}});
    v.List("steps", c.steps, {.help = "The nested steps"});
}

template <class Visitor>
void
Describe(Visitor& v, PhaseConfig& c)
{
    v.Field("name", c.name, {.help = "Name of the phase in the results"});
    v.Field("each",
            c.each,
            {.help = "A list of objects for which the phase runs once each, in order, with ${kind} "
                     "and ${object} set. If empty, the phase runs once"});
    v.Field("mode",
            c.mode,
            {.help = "Whether the steps run one after another or concurrently",
             .choices = {"serial", "parallel"}});
    v.List("steps", c.steps, {.help = "The steps of the phase"});
}

template <class Visitor>
void
Describe(Visitor& v, ProgramConfig& c)
{
    v.Field("builtin",
            c.builtin,
            {.help = "A built-in program, for behavior that steps cannot express",
             .choices = {"", "prometheus-operator"}});
    v.Field("fight",
            c.fight,
            {.help = "For prometheus-operator: whether it keeps reverting the changes that another "
                     "instance makes to its objects (prometheus-operator issues 4829 and 4212)"});
    v.Field("syncs",
            c.syncs,
            {.help = "For prometheus-operator: how many times it reconciles each object, "
                     "regardless of later changes. If null, it reconciles on every change",
             .min = 1,
             .max = 1e6});
    v.List("steps", c.steps, {.help = "The steps that the program runs before it exits"});
}

template <class Visitor>
void
Describe(Visitor& v, VariableConfig& c)
{
    v.Field("text", c.text, {.help = "Value of the variable"});
    v.Field("longest",
            c.longest,
            {.help = "Maximum length. A longer value is truncated, and a trailing \"-\" is removed",
             .min = 1,
             .max = 253});
}

template <class Visitor>
void
Describe(Visitor& v, Profile& c)
{
    v.Field("name", c.name, {.help = "Name of the profile. It defaults to the file's name"});
    v.Field("description", c.description, {.help = "One-line description of the workload"});
    v.Field("retry",
            c.retry,
            {.help = "Delay before retrying a request that failed with no connection or with "
                     "status 500 or 504. With 0s the run fails instead, as Helm does",
             .max = LONGEST_WAIT});
    v.Map("variables",
          c.variables,
          {.help = "Strings derived from ${release}, for use as ${name} in names and labels"});
    v.Map("pods", c.pods, {.help = "Pod templates, by name"});
    v.Map("programs", c.programs, {.help = "Programs that containers run, by name"});
    v.Map("objects", c.objects, {.help = "Lists of objects, by name"});
    v.List("phases", c.phases, {.help = "The phases of the workload, which run in order"});
}

} // namespace etcdlab::kube
