name: sessions
description: Servers on one NFS export behind twemproxy, made of the three building blocks.
runtime: dotnet
